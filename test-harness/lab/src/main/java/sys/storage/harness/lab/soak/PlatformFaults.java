package sys.storage.harness.lab.soak;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;

/** Faults at the Kubernetes level: the operator, pods and disks. */
final class PlatformFaults {

  private static final Duration EFFECT_LIMIT = Duration.ofSeconds(30);
  private static final Duration REPLACEMENT_LIMIT = Duration.ofSeconds(90);

  private final Laboratory laboratory;
  private final Cluster cluster;
  private final Members members;
  private final ProcessFaults processes;
  private final Lock scaling;

  /**
   * Creates the injector for one cluster.
   *
   * @param scaling the lock that is held while the cluster is being scaled
   */
  PlatformFaults(
      Laboratory laboratory,
      Cluster cluster,
      Members members,
      ProcessFaults processes,
      Lock scaling) {
    this.laboratory = laboratory;
    this.cluster = cluster;
    this.members = members;
    this.processes = processes;
    this.scaling = scaling;
  }

  ActiveFault killOperator() {
    laboratory.killOperator();
    return new ActiveFault("the operator", laboratory::startOperator);
  }

  /** Deletes a member's pod, and returns once the old pod is gone. */
  ActiveFault killPod(MemberView victim) {
    String uid = victim.pod().getMetadata().getUid();
    cluster.deletePodNow(victim.name());
    requireSoon(victim, "is still the same pod", pod -> !pod.getMetadata().getUid().equals(uid));
    return new ActiveFault(victim.name(), () -> processes.awaitReturn(List.of(victim.name())));
  }

  private void requireSoon(MemberView victim, String otherwise, Predicate<Pod> holds) {
    Await.until(
        victim.name() + " is another pod",
        EFFECT_LIMIT,
        () ->
            cluster.pods().stream()
                .filter(pod -> pod.getMetadata().getName().equals(victim.name()))
                .allMatch(holds),
        () -> victim.name() + " " + otherwise);
  }

  /**
   * Wipes the disk of one of the first three members. This happens only while the cluster is not
   * being scaled and all members are healthy, because three members cannot survive losing two disks
   * at once. Returns once the member has restarted with a new identity. Ending the fault waits
   * until the operator has replaced the old voter with the new member.
   */
  ActiveFault wipe(Victims victims) {
    scaling.lock();
    try {
      int replicas = cluster.pods().size();
      if (!cluster.isReady(replicas) || victims.all().size() < replicas) {
        throw new FaultFailed("not all members are healthy");
      }
      MemberView victim = victims.all().get(victims.between(0, 3));
      UUID lost =
          incarnation(victim)
              .orElseThrow(() -> new FaultFailed(victim.name() + " does not answer"));
      cluster.wipe(victim.name());
      Await.until(
          victim.name() + " on another disk",
          EFFECT_LIMIT,
          () ->
              members.observe().stream()
                  .filter(member -> member.name().equals(victim.name()))
                  .flatMap(member -> incarnation(member).stream())
                  .anyMatch(now -> !now.equals(lost)),
          () -> "it still has the identity " + lost);
      return new ActiveFault(victim.name(), () -> awaitReplaced(victim.name(), lost));
    } finally {
      scaling.unlock();
    }
  }

  private void awaitReplaced(String name, UUID lost) {
    Await.until(
        name + " is replaced",
        REPLACEMENT_LIMIT,
        () ->
            members
                .leader()
                .flatMap(leader -> status(leader))
                .filter(status -> isVoterAnew(status, name, lost))
                .isPresent(),
        () -> members.observe().stream().map(MemberView::describe).toList().toString());
  }

  private static boolean isVoterAnew(NodeStatus leader, String name, UUID lost) {
    return leader.configuration().outgoing().isEmpty()
        && leader.configuration().voters().stream()
            .anyMatch(voter -> voter.name().equals(name) && !voter.incarnation().equals(lost));
  }

  private static Optional<UUID> incarnation(MemberView member) {
    return status(member).map(status -> status.member().incarnation());
  }

  private static Optional<NodeStatus> status(MemberView member) {
    return member.node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        ? Optional.of(status)
        : Optional.empty();
  }
}
