package sys.storage.raft.server.http.jetty;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.TryExecutor;
import org.eclipse.jetty.websocket.core.WebSocketConnection;

/**
 * Runs non-blocking tasks on the selector thread of a port, in order to save thread wake-ups. The
 * selector thread writes all pending responses in one batch between two selects. The clients
 * therefore send their next requests at about the same time, and the selector thread can read them
 * all after a single wake-up.
 */
public final class SelectorExecutor implements Executor {

  private final Supplier<ManagedSelector> selector;

  SelectorExecutor(ServerConnector connector) {
    // The selector exists only after the connector has started.
    this.selector =
        Suppliers.memoize(
            () -> requireNonNull(connector.getSelectorManager().getBean(ManagedSelector.class)));
  }

  @Override
  public void execute(Runnable work) {
    selector.get().submit(_ -> work.run());
  }

  /**
   * The executor that Jetty uses on a port with a {@link FastPathHandler}. After a response, Jetty
   * submits the HTTP connection as a task that reads the next request. This executor runs that task
   * on the selector thread. All other tasks run on the pool. That includes WebSocket connections,
   * because Jetty submits those only when they need a thread that may block.
   */
  static final class Threads implements TryExecutor {

    private final QueuedThreadPool pool;
    private volatile Executor reading;

    Threads(QueuedThreadPool pool) {
      this.pool = pool;
      this.reading = pool;
    }

    void readWith(SelectorExecutor thread) {
      reading = thread;
    }

    @Override
    public void execute(Runnable task) {
      boolean asksAgain = task instanceof Connection && !(task instanceof WebSocketConnection);
      (asksAgain ? reading : pool).execute(task);
    }

    @Override
    public boolean tryExecute(Runnable task) {
      return pool.tryExecute(task);
    }
  }
}
