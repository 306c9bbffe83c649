package sys.storage.raftcluster.operator.pass.report;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Hibernation;
import sys.storage.raftcluster.operator.pass.plan.QuorumArithmetic;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.report.HealthDiagnosis.Trouble;

/**
 * A cluster that has served, and has no leader. Nothing is worse, so the phase and each condition
 * ask for an outage first. Any other trouble appears only as its possible cause.
 *
 * @param blocked how long the outage may last before tools must call the cluster failed
 * @param excused whether a planned start explains the outage, and its time has not run out
 */
record Outage(SpecState.Blocked blocked, boolean excused) {
  private static final Duration ELECTION = Duration.ofSeconds(20);

  /** Members that start may need minutes to get their Kubernetes nodes and to load their data. */
  private static final Duration START = Duration.ofMinutes(10);

  static Optional<Outage> of(ReportInputs it) {
    // A new RaftCluster may have found the volumes of a former one.
    boolean served = it.seen().recorded().bootstrapped() || it.voterNames().size() > 1;
    boolean stopping =
        it.desired().replicas() == 0
            && (Hibernation.hasBegun(it.desired(), it.seen())
                || it.action() instanceof Action.Scale);
    if (!served || stopping || it.situation().isPresent()) {
      return Optional.empty();
    }
    boolean planned =
        Phases.isWakingUp(it) || Phases.isRestarting(it) || !it.seen().recorded().bootstrapped();
    Trouble trouble = withCause(it, plain(it));
    var blocked =
        planned && !majorityAnswers(it)
            ? new SpecState.Blocked(
                ProgressReason.WAITING_FOR_PODS,
                "the voters have not started yet: " + trouble.text(),
                START,
                false)
            : new SpecState.Blocked(
                trouble.reason(),
                trouble.text(),
                ELECTION.plusMillis(2L * it.cluster().getSpec().electionTimeoutMs()),
                false,
                !mayBeCuredBySpec(it));
    return Optional.of(new Outage(blocked, planned && !it.waitConditions().hasStalled(blocked)));
  }

  /**
   * Whether the pods themselves fail. Helm would otherwise roll back the release that repairs them.
   */
  private static boolean mayBeCuredBySpec(ReportInputs it) {
    return it.seen().pods().values().stream().anyMatch(pod -> pod.problem().isPresent());
  }

  /** Returns the reason for {@code Degraded}. Only an account of the outage itself replaces it. */
  static Trouble trouble(ReportInputs it) {
    return HealthDiagnosis.held(it)
        .filter(held ->
            Set.<Reason>of(HealthReason.COPIED_DATA, HealthReason.RECOVERY_REFUSED)
                .contains(held.reason()))
        .or(() -> LostVolumes.withoutLeader(it))
        .orElseGet(() -> withCause(it, plain(it)));
  }

  /** Returns the reason for {@code Ready}. */
  static Trouble forClients(ReportInputs it) {
    if (majorityAnswers(it)) {
      return plain(it);
    }
    String remedy =
        LostVolumes.withoutLeader(it)
            .map(lost -> ": " + lost.text())
            .orElseGet(() ->
                (silentPodsRun(it) ? " until it does" : ": bring their pods back")
                    + lastResort(it));
    return new Trouble(
        HealthReason.QUORUM_LOST,
        "a majority of the members does not answer, so nothing can be written" + remedy);
  }

  private static Trouble plain(ReportInputs it) {
    return majorityAnswers(it)
        ? new Trouble(HealthReason.NO_LEADER, noLeader(it))
        : new Trouble(HealthReason.QUORUM_LOST, quorumLost(it));
  }

  private static Trouble withCause(ReportInputs it, Trouble outage) {
    return HealthDiagnosis.troubles(it)
        .map(cause ->
            new Trouble(
                outage.reason(),
                "%s; %s: %s".formatted(outage.text(), cause.reason().text(), cause.text())))
        .orElse(outage);
  }

  /**
   * Whether a majority of the voters answers. If so, the lack of a leader is probably just a brief
   * election. If not, the majority is lost and a user may have to intervene.
   */
  static boolean majorityAnswers(ReportInputs it) {
    var alive = it.seen().active().map(node -> node.member().id()).collect(Collectors.toSet());
    return it.seen()
        .latest()
        .map(node -> node.configuration().configuration())
        .map(latest ->
            QuorumArithmetic.holds(latest.voters(), alive)
                && (!latest.isJoint() || QuorumArithmetic.holds(latest.outgoing(), alive)))
        .orElse(false);
  }

  /** Explains a missing leader. There may be a leader that only the operator cannot reach. */
  private static String noLeader(ReportInputs it) {
    return it.seen()
        .answering()
        .filter(node -> node.state().equals(NodeStatus.ACTIVE) && node.leader().isPresent())
        .max(Comparator.comparingLong(NodeStatus::term))
        .flatMap(NodeStatus::leader)
        .map(Member::name)
        .filter(name -> !answers(it, name))
        .map(name ->
            ("the other members follow %s, which does not answer the operator: clients may"
                    + " still be served, but the operator can change nothing until that member"
                    + " answers")
                .formatted(name))
        .orElse(
            "a majority of the members is reachable and is electing a leader; if that lasts, check the network between them");
  }

  private static boolean answers(ReportInputs it, String name) {
    OptionalInt ordinal = it.desired().names().ordinal(name);
    return ordinal.isPresent() && it.seen().node(ordinal.getAsInt()).isPresent();
  }

  /**
   * Names the members that do not answer. The individual causes are left out, because they change
   * constantly and the Progressing condition already shows them.
   */
  private static String quorumLost(ReportInputs it) {
    String silent = silent(it).mapToObj(it.desired().names()::pod).collect(joining(", "));
    return silent.isEmpty()
        ? "all pods answer, but they do not include a majority of the members"
        : "no answer from %s; %s"
            .formatted(
                silent,
                silentPodsRun(it)
                    ? "their pods exist, and writes resume as soon as a majority answers"
                    : "bring their pods back");
  }

  private static IntStream silent(ReportInputs it) {
    return IntStream.range(0, it.desired().replicas())
        .filter(ordinal -> it.seen().node(ordinal).isEmpty());
  }

  /**
   * Whether every unresponsive member has a pod that is running or starting. If so, the user does
   * not need to intervene.
   */
  private static boolean silentPodsRun(ReportInputs it) {
    return silent(it)
        .mapToObj(ordinal -> Optional.ofNullable(it.seen().pods().get(ordinal)))
        .allMatch(pod -> pod.filter(found -> found.problem().isEmpty()).isPresent());
  }

  /**
   * Points to the recovery guide, and lists the last log entry of each answering member so that the
   * user can choose one to recover from. These numbers cause no repeated status writes, because the
   * logs do not grow without a leader.
   */
  private static String lastResort(ReportInputs it) {
    String ends =
        it.seen()
            .active()
            .map(node ->
                "%s: term %d, index %d"
                    .formatted(node.member().name(), node.lastTerm(), node.lastIndex()))
            .collect(joining("; "));
    return ends.isEmpty()
        ? ""
        : "; if they are permanently lost, see docs/repair/lost-majority.md (last log entries: %s)"
            .formatted(ends);
  }
}
