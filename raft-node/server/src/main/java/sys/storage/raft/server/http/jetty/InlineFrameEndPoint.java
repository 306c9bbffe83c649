package sys.storage.raft.server.http.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Scheduler;
import org.eclipse.jetty.websocket.core.WebSocketConnection;
import sys.storage.raft.engine.member.ThreadLanes;

/**
 * An end point that handles WebSocket frames on the selector thread.
 *
 * <p>The end point limits its consecutive reads, so that other connections get a turn. A peer that
 * replies to every message at once keeps its connection readable all the time. Without the limit, a
 * leader would read only from that peer and starve its other followers.
 */
final class InlineFrameEndPoint extends SocketChannelEndPoint {

  /** After this many reads, the selector thread polls all connections again. */
  private static final int MOST_READS = 4;

  private static final int UNLIMITED = -1;

  private int readsLeft = UNLIMITED;

  InlineFrameEndPoint(
      SocketChannel channel, ManagedSelector selector, SelectionKey key, Scheduler scheduler) {
    super(channel, selector, key, scheduler);
  }

  @Override
  public void fillInterested(Callback callback) {
    super.fillInterested(inline(callback));
  }

  /** A TLS connection asks in this way. */
  @Override
  public boolean tryFillInterested(Callback callback) {
    return super.tryFillInterested(inline(callback));
  }

  private Callback inline(Callback callback) {
    return takesFrames() ? new OnReadingThread(this, callback) : callback;
  }

  private boolean takesFrames() {
    Connection connection = getConnection();
    if (connection instanceof SslConnection secure) {
      connection = secure.getSslEndPoint().getConnection();
    }
    return connection instanceof WebSocketConnection;
  }

  /**
   * Pretends that no data is available once this connection has used up its reads. The next select
   * finds the remaining data.
   */
  @Override
  public int fill(ByteBuffer buffer) throws IOException {
    if (readsLeft == 0) {
      return 0;
    }
    int filled = super.fill(buffer);
    if (readsLeft != UNLIMITED) {
      // A read that leaves space in the buffer has emptied the socket.
      readsLeft = BufferUtil.space(buffer) > 0 && filled >= 0 ? 0 : readsLeft - 1;
    }
    return filled;
  }

  /** A callback that declares itself non-blocking, so that Jetty runs it on the selector thread. */
  private record OnReadingThread(InlineFrameEndPoint endPoint, Callback callback)
      implements Callback {

    @Override
    public InvocationType getInvocationType() {
      return InvocationType.NON_BLOCKING;
    }

    @Override
    public void succeeded() {
      endPoint.readsLeft = InlineFrameEndPoint.MOST_READS;
      try {
        ThreadLanes.helpAfter(() -> Invocable.invokeNonBlocking(callback::succeeded));
      } finally {
        endPoint.readsLeft = UNLIMITED;
      }
    }

    @Override
    public void failed(Throwable cause) {
      callback.failed(cause);
    }
  }
}
