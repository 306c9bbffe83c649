package sys.storage.raft.server.http.jetty;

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
  private final boolean omitsMasks;
  private volatile boolean withinMessage;

  /** Creates a wire that masks frames as RFC 6455 requires. */
  public SessionWire(Session session) {
    this(session, /* omitsMasks= */ false);
  }

  private SessionWire(Session session, boolean omitsMasks) {
    this.session = ((WebSocketSession) session).getCoreSession();
    this.omitsMasks = omitsMasks;
  }

  /** Creates a wire for a client whose server uses an {@link OptionalMaskConnection}. */
  public static SessionWire withoutMasks(Session session) {
    return new SessionWire(session, /* omitsMasks= */ true);
  }

  /** Ignores the mask that Jetty assigns to each frame of a client. */
  private static final class UnmaskedFrame extends Frame {
    private UnmaskedFrame(byte opCode, boolean last, ByteBuffer payload) {
      super(opCode, last, payload);
    }

    @Override
    public Frame setMask(byte[] mask) {
      return this;
    }
  }

  @Override
  public void write(ByteBuffer fragment, boolean last, Callback written) {
    byte opCode = withinMessage ? OpCode.CONTINUATION : OpCode.BINARY;
    Frame frame =
        omitsMasks ? new UnmaskedFrame(opCode, last, fragment) : new Frame(opCode, last, fragment);
    withinMessage = !last;
    session.sendFrame(frame, new Written(written), false);
  }

  /** Replaces two lambdas per frame, each of which costs a call into the JVM until C2 has run. */
  private record Written(Callback callback) implements org.eclipse.jetty.util.Callback {
    @Override
    public void succeeded() {
      callback.succeed();
    }

    @Override
    public void failed(Throwable cause) {
      callback.fail(cause);
    }
  }
}
