package sys.storage.harness.bench;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.cluster.PodProcesses;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;

/** A cluster of three voters whose pod addresses are directly reachable from this machine. */
record Site(Cluster cluster, Members members, NodeReach reach) implements AutoCloseable {

  static final int VOTERS = 3;

  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

  Site(Cluster cluster, NodeReach reach, PodProcesses processes) {
    this(cluster, new Members(cluster, reach, processes, ANSWER_WITHIN), reach);
  }

  String name() {
    return cluster.name();
  }

  Optional<URI> address(Pod pod, int port) {
    return reach.reach(pod, port);
  }

  List<URI> apiAddresses(List<Pod> pods) {
    return pods.stream().flatMap(pod -> address(pod, NodeReach.API_PORT).stream()).toList();
  }

  static List<Pod> ready(List<Pod> pods) {
    return pods.stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .filter(Readiness::isPodReady)
        .toList();
  }

  /** Returns a new client for the voters. The caller closes it. */
  KvClient client() {
    return members.access().client(KvClientOptions.of(members.apiAddresses()));
  }

  /**
   * Waits until all voters are ready. Unlike {@link Cluster#awaitReady}, this method allows read
   * replicas and any role of the cluster.
   */
  void awaitVoters() {
    Await.until(
        "all voters of %s ready".formatted(name()),
        Bench.READY_WITHIN,
        () -> {
          if (members.apiAddresses().size() < VOTERS) {
            return false;
          }
          List<MemberView> voters = members.observe();
          return voters.stream().filter(voter -> voter.ready() && voter.term() > 0).count()
                  == VOTERS
              && voters.stream().anyMatch(MemberView::leads);
        },
        cluster::describe);
  }

  /** Sets {@code spec.readReplicas}, and waits until exactly that many exist and are ready. */
  void scaleReplicas(int count) {
    cluster.patch("{\"spec\":{\"readReplicas\":%d}}".formatted(count));
    awaitReplicas(count, _ -> true);
  }

  /** Waits for {@code count} ready replicas that pass the test, and returns them sorted by name. */
  List<Pod> awaitReplicas(int count, Predicate<Pod> test) {
    return Await.value(
        "%d read replicas ready".formatted(count),
        Bench.READY_WITHIN,
        () ->
            Optional.of(replicas())
                .filter(pods -> pods.size() == count && ready(pods).size() == count)
                .filter(pods -> pods.stream().allMatch(test)),
        cluster::describe);
  }

  List<Pod> replicas() {
    return cluster.readReplicas().stream()
        .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
        .toList();
  }

  /** Returns the cluster's role as the leader reports it, or empty if there is no leader. */
  Optional<StandbyStatus> role() {
    return members
        .leader()
        .flatMap(leader ->
            leader.node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)
                ? Optional.of(status.standby().orElse(StandbyStatus.ORDINARY))
                : Optional.empty());
  }

  /** Waits until the leader reports a status that passes the test. */
  StandbyStatus awaitRole(String what, Predicate<StandbyStatus> test) {
    return Await.value(
        name() + " " + what,
        Bench.READY_WITHIN,
        () -> role().filter(test),
        () -> role().map(Object::toString).orElse("no member leads") + "; " + cluster.describe());
  }

  @Override
  public void close() {
    members.close();
  }
}
