package sys.storage.harness.lab.robustness;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.DirectReach;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.cluster.Sideline;

/** Follows a running cluster: it gives the traffic the current members, and copies their log. */
final class Follower implements AutoCloseable {

  private static final long INTERVAL_MILLIS = 200;
  private static final Duration LOG_LIMIT = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final Judge.Recording recording;
  private final NodeReach reach = new DirectReach();
  private final CommittedLog log = new CommittedLog();
  private final AdminLogs logs;
  private final Sideline following;
  private volatile boolean wanted = true;

  /** Starts to follow, and with that starts the traffic. */
  Follower(Cluster cluster, Judge.Recording recording) {
    this.cluster = cluster;
    this.recording = recording;
    this.logs = new AdminLogs(cluster.adminSecrets());
    this.following = new Sideline("following the cluster", this::follow);
  }

  private void follow() {
    while (wanted) {
      Await.until(
          "the list of pods", LOG_LIMIT, this::look, () -> "the API server does not answer");
      Await.pause(INTERVAL_MILLIS);
    }
  }

  private boolean look() {
    tellMembers();
    copyLog();
    return true;
  }

  private void tellMembers() {
    List<String> endpoints =
        cluster.pods().stream()
            .flatMap(pod -> reach.reach(pod, NodeReach.ETCD_PORT).stream())
            .map(URI::getAuthority)
            .toList();
    recording.sendTo(endpoints);
  }

  /** Asks every member, so that a member with another log is noticed. */
  private boolean copyLog() {
    boolean complete = false;
    for (Pod pod : cluster.pods()) {
      for (URI admin : reach.reach(pod, NodeReach.ADMIN_PORT).stream().toList()) {
        complete |= log.follow(pod.getMetadata().getName(), logs.of(admin));
      }
    }
    return complete;
  }

  /** Stops following, after the traffic has been given the final members. */
  void stop() {
    wanted = false;
    following.await();
    tellMembers();
  }

  /**
   * Returns the log with every acknowledged write. Call it after the traffic has ended. After a
   * fork no log has them all, and the result is the branch that the copy has followed.
   */
  CommittedLog wholeLog() {
    Await.until(
        "a copy of the whole committed log",
        LOG_LIMIT,
        () -> copyLog() || log.fork().isPresent(),
        () -> "the copy has %d entries".formatted(log.size()));
    return log;
  }

  @Override
  public void close() {
    following.close();
    logs.close();
  }
}
