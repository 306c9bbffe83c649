package sys.storage.raft.server.http.api;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.HttpRoute.Trait;

/**
 * The HTTP API of a member that is about to stop, but still listens. The member reports that it is
 * not ready and sets {@code Connection: close}, so that the clients of a Kubernetes Service or a
 * proxy reconnect to another member. Thread-safe.
 */
public final class ShutdownDrain {

  private final AtomicLong arrivals = new AtomicLong();
  private volatile boolean begun;
  private volatile boolean keepsConnections;

  void addTo(RoutesConfig routes) {
    routes.before(this::arrived);
  }

  private void arrived(Context ctx) {
    if (begun) {
      if (!keepsConnections) {
        ctx.header("Connection", "close");
      }
      if (!HttpRoute.has(ctx.path(), Trait.ABOUT_THE_NODE)) {
        arrivals.incrementAndGet();
      }
    }
  }

  public void begin() {
    begun = true;
  }

  /**
   * Lets the clients that keep coming back stay connected until the port stops listening. The
   * kernel resets a connection that is being accepted at that moment, and its client cannot tell
   * whether its request was executed.
   */
  public void keepConnections() {
    keepsConnections = true;
  }

  boolean hasBegun() {
    return begun;
  }

  /** Counts the requests of clients since {@link #begin}. */
  public long arrivals() {
    return arrivals.get();
  }
}
