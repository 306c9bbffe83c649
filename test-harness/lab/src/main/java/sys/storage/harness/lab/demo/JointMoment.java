package sys.storage.harness.lab.demo;

import static java.util.stream.Collectors.toMap;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import java.util.Map;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;

/**
 * Runs an action during the joint phase of a membership change, which may last only 100 ms. Once
 * the operator announces the step that enters that phase, this class polls the leader in a tight
 * loop, and makes no other calls.
 */
public final class JointMoment implements AutoCloseable {

  private final Members members;
  private final Map<String, Pod> pods;
  private final Runnable incident;
  private final Watch watch;
  private volatile boolean struck;
  private volatile boolean closed;

  /**
   * Starts waiting for the next membership change, which the caller then requests.
   *
   * @param incident runs once, on another thread, when the leader's configuration is joint
   */
  public JointMoment(Cluster cluster, Members members, Runnable incident) {
    this.members = members;
    // These pods include the leader, because new members do not vote before the joint phase.
    this.pods = cluster.pods().stream().collect(toMap(pod -> pod.getMetadata().getName(), p -> p));
    this.incident = incident;
    // The first request to a member reads the secret and connects, which can outlast the phase.
    var _ = members.observe();
    this.watch = cluster.watch(this::take, () -> {});
  }

  private void take(RaftClusterStatus status) {
    Pod leader = pods.get(status.leader());
    if (status.currentReconfigStep() != ReconfigStep.ENTER_JOINT || leader == null || struck) {
      return;
    }
    long begun = status.configurationIndex();
    while (!closed) {
      var now = members.configuration(leader);
      if (now.isPresent() && !now.get().outgoing().isEmpty()) {
        incident.run();
        struck = true;
        return;
      }
      if (now.isPresent() && now.get().index() > begun) {
        return; // The joint phase is already over.
      }
    }
  }

  /** Returns whether the action has run. */
  public boolean hasStruck() {
    return struck;
  }

  @Override
  public void close() {
    closed = true;
    watch.close();
  }
}
