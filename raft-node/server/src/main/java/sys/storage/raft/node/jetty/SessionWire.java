package sys.storage.raft.node.jetty;

import java.nio.ByteBuffer;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.common.WebSocketSession;
import org.eclipse.jetty.websocket.core.CoreSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.OpCode;

/**
 * Writes the fragments of binary messages to a WebSocket. Any thread may write the next fragment as
 * soon as the previous one's callback runs.
 *
 * <p>{@link Session#sendPartialBinary} does not allow that, because it records the end of a message
 * only after the callback. The next message would be sent as a continuation, and the receiver would
 * close the connection.
 */
public final class SessionWire implements FragmentWriter.Wire {

  private final CoreSession session;
  private volatile boolean withinMessage;

  public SessionWire(Session session) {
    this.session = ((WebSocketSession) session).getCoreSession();
  }

  @Override
  public void write(ByteBuffer fragment, boolean last, Callback written) {
    var frame = new Frame(withinMessage ? OpCode.CONTINUATION : OpCode.BINARY, last, fragment);
    withinMessage = !last;
    session.sendFrame(
        frame, org.eclipse.jetty.util.Callback.from(written::succeed, written::fail), false);
  }
}
