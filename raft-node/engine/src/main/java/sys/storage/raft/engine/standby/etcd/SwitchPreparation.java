package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.ComparisonStatus;
import sys.storage.raft.engine.standby.LocalClusterAccess;

/** The checks of one switch that run while etcd still accepts writes. Not thread-safe. */
final class SwitchPreparation implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SwitchPreparation.class);

  private static final Duration RETRY = Duration.ofSeconds(30);

  private final LocalClusterAccess cluster;
  private final EtcdLoader loader;
  private EtcdComparison comparison;
  private boolean reloaded;
  private long comparedNanos;

  SwitchPreparation(LocalClusterAccess cluster, EtcdLoader loader) {
    this.cluster = cluster;
    this.loader = loader;
    this.comparison = new EtcdComparison(cluster.state(), cluster::nanos);
  }

  boolean foundEqual() {
    return comparison.status().state().equals(ComparisonStatus.EQUAL);
  }

  String progress() {
    return foundEqual()
        ? "catching up before etcd's writes are stopped"
        : "comparing the two stores: " + comparison.status().message();
  }

  /**
   * Takes one step of the comparison, and returns how long to wait before the next.
   *
   * @throws CopyRefused if the stores cannot be compared, or differ even after a new snapshot
   */
  Duration compare(EtcdClient etcd) throws IOException, InterruptedException {
    ComparisonStatus status = comparison.status();
    if (status.state().equals(ComparisonStatus.RUNNING) || foundEqual()) {
      comparedNanos = cluster.nanos();
      return comparison.step(etcd);
    }
    String finding =
        status.message()
            + status.examples().stream().findFirst().map(it -> " (" + it + ")").orElse("");
    if (status.state().equals(ComparisonStatus.DIFFERENT) && !reloaded) {
      log.warn("the copy of etcd is in doubt, because {}", finding);
      reloaded = true;
      loader.request(finding);
    } else if (cluster.nanos() - comparedNanos < RETRY.toNanos()) {
      throw new CopyRefused(
          "the switch waits, because %s. Run raft-node etcd compare for details"
              .formatted(finding));
    }
    restart();
    return Duration.ZERO;
  }

  /** Forgets what has been compared, for example because a snapshot replaces it. */
  void restart() {
    comparison.close();
    comparison = new EtcdComparison(cluster.state(), cluster::nanos);
  }

  @Override
  public void close() {
    comparison.close();
  }
}
