package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.function.Supplier;
import sys.storage.raft.client.admin.AdminSecrets;

/**
 * Caches the secrets of a cluster's admin API for a few seconds. They are read repeatedly because
 * the operator creates them with the cluster, and rotates them on request. Thread-safe.
 */
final class RecentSecrets {

  private static final long KEPT_NANOS = Duration.ofSeconds(2).toNanos();

  private final Supplier<AdminSecrets> source;
  private volatile Read last = new Read(AdminSecrets.NONE, System.nanoTime() - KEPT_NANOS);

  private record Read(AdminSecrets secrets, long nanos) {}

  RecentSecrets(Supplier<AdminSecrets> source) {
    this.source = source;
  }

  AdminSecrets get() {
    Read known = last;
    if (System.nanoTime() - known.nanos >= KEPT_NANOS) {
      known = new Read(read(known.secrets), System.nanoTime());
      last = known;
    }
    return known.secrets;
  }

  /** Falls back to the cached secrets, because members respond even if the API server is down. */
  private AdminSecrets read(AdminSecrets known) {
    try {
      return source.get();
    } catch (KubernetesClientException e) {
      return known;
    }
  }
}
