package sys.storage.raft.server.admin.adminapi;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.ComparisonStatus;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdComparison;
import sys.storage.raft.etcdlink.GrpcEtcdClient;
import sys.storage.raft.server.etcd.ResponseHeaders;

/**
 * A comparison with an etcd on a thread of its own. It ends when its caller no longer asks for it,
 * so that an interrupted command leaves no load and no pinned history behind. Thread-safe.
 */
final class BackgroundComparison {
  private static final Duration ABANDONED_AFTER = Duration.ofSeconds(15);

  /** Outlasts an election in etcd. */
  private static final Duration ETCD_PATIENCE = Duration.ofSeconds(15);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
  private static final Logger log = LoggerFactory.getLogger(BackgroundComparison.class);

  private final EtcdComparison comparison;
  private final PrimaryAccess access;
  private final UUID cluster;
  private final Thread thread;
  private volatile ComparisonStatus status;
  private volatile long askedNanos = System.nanoTime();

  BackgroundComparison(EtcdComparison comparison, PrimaryAccess access, UUID cluster) {
    this.cluster = cluster;
    this.comparison = comparison;
    this.access = access;
    this.status = comparison.status();
    this.thread =
        Thread.ofVirtual().name("comparison").unstarted(UncaughtErrors.reporting(this::run));
  }

  void start() {
    thread.start();
  }

  ComparisonStatus await(Duration wait) throws InterruptedException {
    askedNanos = System.nanoTime();
    var _ = thread.join(wait);
    return status;
  }

  boolean isRunning() {
    return thread.isAlive();
  }

  boolean isAbandoned() {
    return System.nanoTime() - askedNanos > ABANDONED_AFTER.toNanos();
  }

  void stop() {
    thread.interrupt();
  }

  private void run() {
    try (comparison;
        var etcd = new GrpcEtcdClient(access)) {
      compare(etcd);
    } catch (IOException e) {
      report(ComparisonStatus.FAILED, String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      log.debug("the member is stopping, so the next leader must compare");
    } catch (RuntimeException e) {
      // A comparison only reads, so its failure is no reason to stop the member.
      log.warn("the comparison with etcd failed", e);
      report(ComparisonStatus.FAILED, "internal error: see the log of the leader");
    }
  }

  /**
   * Whether the endpoints lead to this cluster. After a switch, etcd's address leads to this
   * cluster, which always equals itself.
   */
  private boolean isThisCluster(EtcdClient etcd) throws IOException, InterruptedException {
    return etcd.head().clusterId() == ResponseHeaders.id(cluster);
  }

  private void compare(EtcdClient etcd) throws IOException, InterruptedException {
    long answeredNanos = System.nanoTime();
    boolean identified = false;
    while (status.state().equals(ComparisonStatus.RUNNING)) {
      if (isAbandoned()) {
        throw new IOException("the caller stopped asking for the outcome: compare again");
      }
      try {
        if (!identified && isThisCluster(etcd)) {
          report(ComparisonStatus.FAILED, "the endpoints lead to this cluster: name those of etcd");
          return;
        }
        identified = true;
        Duration pause = comparison.step(etcd);
        answeredNanos = System.nanoTime();
        status = comparison.status();
        Thread.sleep(pause);
      } catch (IOException e) {
        if (e instanceof PrimaryClient.Refused
            || System.nanoTime() - answeredNanos > ETCD_PATIENCE.toNanos()) {
          throw e;
        }
        report(ComparisonStatus.RUNNING, "trying again: " + e.getMessage());
        Thread.sleep(RETRY_PAUSE);
      }
    }
  }

  private void report(String state, String message) {
    status = new ComparisonStatus(state, message, List.of());
  }
}
