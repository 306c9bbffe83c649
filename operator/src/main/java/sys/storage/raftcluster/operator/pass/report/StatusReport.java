package sys.storage.raftcluster.operator.pass.report;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.JointState;
import sys.storage.raftcluster.api.MemberStatus;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.observe.ClientEndpoint;
import sys.storage.raftcluster.operator.pass.observe.DataSize;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.RecordedStatus;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.QuorumArithmetic;
import sys.storage.raftcluster.operator.pass.plan.Situation;
import sys.storage.raftcluster.operator.workload.Labels;

/** Builds the status that one pass reports. */
public final class StatusReport {

  private StatusReport() {}

  /**
   * Returns the status to write. Returns the existing status if only volatile values (lag,
   * heartbeats) have changed, so that an idle cluster causes no write.
   */
  public static RaftClusterStatus of(ReportInputs it) {
    RaftClusterStatus before = it.before();
    RaftClusterStatus now = fresh(it, before);
    return now.withMembers(List.of()).equals(before.withMembers(List.of()))
            && stable(now.members()).equals(stable(before.members()))
        ? before
        : now;
  }

  private static RaftClusterStatus fresh(ReportInputs it, RaftClusterStatus before) {
    Optional<Situation> situation = it.situation();
    Optional<NodeStatus> leader = situation.map(Situation::leader);
    ReconfigStep step = it.step();
    Phase phase = Phases.of(it);
    Protection protection = Protection.of(it.cluster());
    return new RaftClusterStatus(
        it.cluster().getMetadata().getGeneration(),
        phase,
        it.desired().safetyMode().shown(),
        clusterId(it, before),
        leader.map(node -> node.member().name()).orElse(""),
        leader.map(NodeStatus::term).orElse(before.term()),
        it.seen().pods().size(),
        readyReplicas(it),
        HealthDiagnosis.readyReadReplicas(it),
        selector(it),
        step,
        jointState(situation, step, before),
        leader.map(node -> node.configuration().index()).orElse(before.configurationIndex()),
        lastStart(it),
        lastEnd(it),
        DataSize.mebibytes(it.seen()),
        situation.map(s -> QuorumArithmetic.tolerance(s.configuration(), s.live())).orElse(0),
        MinimumVolumeSize.size(it),
        provenImage(it),
        ClientEndpoint.of(it.cluster(), it.seen()),
        before.caConfigMap(),
        protection.access(),
        protection.auth().rootPasswordSecret().name(),
        situation.map(s -> members(it, s)).orElse(before.members()),
        violations(it),
        StandbyReport.of(it).state(),
        Conditions.of(it, phase));
  }

  private static String provenImage(ReportInputs it) {
    Set<String> ready = it.seen().workload().rollout().readyImages();
    return Stream.concat(
            Stream.of(it.cluster().getSpec().image(), it.before().image()), ready.stream().sorted())
        .filter(ready::contains)
        .findFirst()
        .orElse(it.before().image());
  }

  private static String clusterId(ReportInputs it, RaftClusterStatus before) {
    return it.action() instanceof Action.RecordClusterId(Optional<UUID> adopted)
        ? adopted.orElse(it.drawnId()).toString()
        : before.clusterId();
  }

  private static JointState jointState(
      Optional<Situation> situation, ReconfigStep step, RaftClusterStatus before) {
    if (situation.isEmpty()) {
      return before.jointState();
    }
    if (situation.get().configuration().isJoint()) {
      return situation.get().leader().configuration().committed()
          ? JointState.COMMITTED
          : JointState.ENTERING;
    }
    return switch (step) {
      case LEAVE_JOINT -> JointState.LEAVING;
      case NONE,
          ADD_LEARNER,
          CATCH_UP,
          LEADER_TRANSFER,
          ENTER_JOINT,
          COMMIT_NEW,
          UNSAFE_PEERS,
          UNSAFE_CONFIGURATION ->
          JointState.NONE;
    };
  }

  private static String lastStart(ReportInputs it) {
    if (it.action().startsChange()) {
      return it.now().truncatedTo(ChronoUnit.MILLIS).toString();
    }
    return Optional.of(it.seen().recorded())
        .flatMap(RecordedStatus::lastStart)
        .map(Instant::toString)
        .orElse("");
  }

  /**
   * Returns when the last change ended. The write that clears the step also records this time, so
   * no crash can lose it. A new cluster's growth has no recorded start, and does not count.
   */
  private static String lastEnd(ReportInputs it) {
    boolean ends =
        it.before().currentReconfigStep() != ReconfigStep.NONE
            && it.step() == ReconfigStep.NONE
            && it.seen().recorded().lastStart().isPresent();
    return ends
        ? it.now().truncatedTo(ChronoUnit.MILLIS).toString()
        : it.before().lastReconfigEndedAt();
  }

  /** The selector by which an autoscaler finds the pods that it scales. */
  private static String selector(ReportInputs it) {
    return new TreeMap<>(Labels.voters(it.cluster()))
        .entrySet().stream()
            .map(label -> label.getKey() + "=" + label.getValue())
            .collect(joining(","));
  }

  private static int readyReplicas(ReportInputs it) {
    return (int)
        it.seen().pods().values().stream()
            .filter(pod -> pod.ready() && !pod.terminating())
            .filter(pod -> it.situation().map(s -> named(s.configuration(), pod)).orElse(true))
            .count();
  }

  private static boolean named(Configuration configuration, ObservedPod pod) {
    return configuration.voters().stream().anyMatch(voter -> voter.name().equals(pod.name()));
  }

  private static List<String> violations(ReportInputs it) {
    return it.seen()
        .answering()
        .flatMap(node ->
            node.violations().stream().map(violation -> node.member().name() + ": " + violation))
        .distinct()
        .toList();
  }

  private static List<MemberStatus> members(ReportInputs it, Situation situation) {
    var result = new ArrayList<MemberStatus>();
    for (MemberId member : situation.configuration().members()) {
      result.add(MemberStatuses.of(situation, member, it.now()));
    }
    it.seen()
        .answering()
        .map(node -> node.member().id())
        .filter(id -> !situation.configuration().contains(id))
        .sorted()
        .map(id -> MemberStatuses.outside(it.seen(), id))
        .forEach(result::add);
    return result;
  }

  /** Returns the members without their volatile values. */
  private static List<MemberStatus> stable(List<MemberStatus> members) {
    return members.stream()
        .map(member ->
            new MemberStatus(
                member.nodeID(),
                member.incarnation(),
                member.role(),
                member.caughtUp(),
                0,
                "",
                member.kubernetesNode(),
                member.zone(),
                member.transfer().replaceFirst(":.*", ""),
                member.votesIn()))
        .toList();
  }
}
