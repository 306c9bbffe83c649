package sys.storage.raft.node.api;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import sys.storage.raft.node.http.HttpRoute;
import sys.storage.raft.node.http.HttpRoute.Trait;

/**
 * Drains client traffic before a node shuts down. Kubernetes Services and proxies learn of the
 * shutdown slightly late, and keep sending requests until then. During the drain, the node reports
 * that it is not ready and sets {@code Connection: close} on its responses, so that clients
 * reconnect to another node. The node keeps answering until the requests stop. Thread-safe.
 */
public final class ShutdownDrain {

  private static final long QUIET_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long LONGEST_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long LOOK_AGAIN_MILLIS = 20;

  private volatile boolean begun;
  private volatile long lastRequestNanos;

  void addTo(RoutesConfig routes) {
    routes.before(this::arrived);
  }

  private void arrived(Context ctx) {
    if (begun) {
      ctx.header("Connection", "close");
      if (!HttpRoute.has(ctx.path(), Trait.ABOUT_THE_NODE)) {
        lastRequestNanos = System.nanoTime();
      }
    }
  }

  public void begin() {
    lastRequestNanos = System.nanoTime();
    begun = true;
  }

  boolean hasBegun() {
    return begun;
  }

  /** Blocks until no client request has arrived for one second, but for at most five seconds. */
  public void awaitQuiet() throws InterruptedException {
    long start = System.nanoTime();
    while (System.nanoTime() - lastRequestNanos < QUIET_NANOS
        && System.nanoTime() - start < LONGEST_NANOS) {
      Thread.sleep(LOOK_AGAIN_MILLIS);
    }
  }
}
