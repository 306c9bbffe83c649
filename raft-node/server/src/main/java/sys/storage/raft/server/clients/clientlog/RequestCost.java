package sys.storage.raft.server.clients.clientlog;

import java.util.concurrent.TimeUnit;

/**
 * The duration of a request, and the sizes of the request and its response without headers.
 *
 * <p>On the HTTP port, the duration includes the time that the client takes to read the response.
 * Watches and lease renewals never count as slow or large. Locks, campaigns and streamed responses
 * of the etcd API never count as slow.
 */
public record RequestCost(long nanos, long requestBytes, long responseBytes) {

  /** etcd warns of a request after the same time. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final long LARGE_BYTES = 1 << 20;

  public boolean isLarge() {
    return requestBytes + responseBytes >= LARGE_BYTES;
  }

  public boolean isSlowOrLarge() {
    return nanos >= SLOW_NANOS || isLarge();
  }
}
