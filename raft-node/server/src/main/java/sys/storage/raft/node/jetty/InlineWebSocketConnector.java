package sys.storage.raft.node.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Scheduler;
import org.eclipse.jetty.websocket.core.WebSocketConnection;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.node.member.ThreadLanes;

/**
 * A connector that handles WebSocket frames on its single selector thread, because waking another
 * thread costs more than handling most frames. A frame handler that blocks on that thread holds up
 * all other connections. The handler can call {@link Invocable#isNonBlockingInvocation} to learn
 * whether it is running there.
 */
final class InlineWebSocketConnector extends ServerConnector {

  /**
   * @param executor null to use the server's thread pool
   */
  InlineWebSocketConnector(
      Server server,
      @Nullable Executor executor,
      ByteBufferPool buffers,
      ConnectionFactory... protocols) {
    super(server, executor, null, buffers, 1, 1, protocols);
  }

  @Override
  protected SocketChannelEndPoint newEndPoint(
      SocketChannel channel, ManagedSelector selector, SelectionKey key) {
    var endPoint = new FrameEndPoint(channel, selector, key, getScheduler());
    endPoint.setIdleTimeout(getIdleTimeout());
    return endPoint;
  }

  /**
   * An end point that limits its consecutive reads, so that other connections get a turn. A peer
   * that replies to every message at once keeps its connection readable all the time. Without the
   * limit, a leader would read only from that peer and starve its other followers.
   */
  private static final class FrameEndPoint extends SocketChannelEndPoint {

    /** After this many reads, the selector thread polls all connections again. */
    private static final int MOST_READS = 4;

    private int readsLeft = Integer.MAX_VALUE;

    private FrameEndPoint(
        SocketChannel channel, ManagedSelector selector, SelectionKey key, Scheduler scheduler) {
      super(channel, selector, key, scheduler);
    }

    @Override
    public void fillInterested(Callback callback) {
      super.fillInterested(takesFrames() ? new OnReadingThread(this, callback) : callback);
    }

    private boolean takesFrames() {
      Connection connection = getConnection();
      if (connection instanceof SslConnection secure) {
        connection = secure.getSslEndPoint().getConnection();
      }
      return connection instanceof WebSocketConnection;
    }

    /**
     * Pretends that no data is available once this connection has used up its reads. The next
     * select finds the remaining data.
     */
    @Override
    public int fill(ByteBuffer buffer) throws IOException {
      if (readsLeft == 0) {
        return 0;
      }
      readsLeft--;
      return super.fill(buffer);
    }
  }

  /** A callback that declares itself non-blocking, so that Jetty runs it on the selector thread. */
  private record OnReadingThread(FrameEndPoint endPoint, Callback callback) implements Callback {

    @Override
    public InvocationType getInvocationType() {
      return InvocationType.NON_BLOCKING;
    }

    @Override
    public void succeeded() {
      endPoint.readsLeft = FrameEndPoint.MOST_READS;
      try {
        ThreadLanes.helpAfter(() -> Invocable.invokeNonBlocking(callback::succeeded));
      } finally {
        endPoint.readsLeft = Integer.MAX_VALUE;
      }
    }

    @Override
    public void failed(Throwable cause) {
      callback.failed(cause);
    }
  }
}
