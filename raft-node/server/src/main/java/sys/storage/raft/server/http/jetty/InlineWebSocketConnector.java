package sys.storage.raft.server.http.jetty;

import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.Invocable;
import org.jspecify.annotations.Nullable;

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
    var endPoint = new InlineFrameEndPoint(channel, selector, key, getScheduler());
    endPoint.setIdleTimeout(getIdleTimeout());
    return endPoint;
  }

  /** Leaves the open connections as they are, whereas Jetty's own shutdown would time them out. */
  void stopListening() {
    setAccepting(false);
    close();
  }

  @Override
  protected boolean handleAcceptFailure(Throwable failure) {
    return isAccepting() && super.handleAcceptFailure(failure);
  }
}
