package sys.storage.raftcluster.operator.pass.report;

import static sys.storage.raftcluster.operator.pass.observe.StatusReader.REPLICATING;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raftcluster.api.StandbyState;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;
import sys.storage.raftcluster.operator.pass.plan.StandbyTransition;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.pass.report.Conditions.Verdict;

/**
 * The field {@code status.standby} and the condition {@code Replicating}. The replication delay and
 * the leader's message are refreshed at a limited rate, because they can differ in every pass and
 * each status write triggers another pass. Every other change is reported at once.
 */
record StandbyReport(StandbyState state, Optional<Condition> condition) {

  private static final Duration REFRESH = Duration.ofSeconds(10);

  static StandbyReport of(ReportInputs it) {
    StandbyState old = it.before().standby();
    Optional<Condition> oldCondition = Conditions.find(it.before(), REPLICATING);
    StandbyState state = state(it, old.updatedAt());
    Optional<Condition> condition =
        verdict(it, state).map(verdict -> Conditions.condition(it, REPLICATING, verdict));
    if (state.equals(StandbyState.NONE) || (state.equals(old) && condition.equals(oldCondition))) {
      return new StandbyReport(state, condition);
    }
    boolean onlyProgress =
        state.role().equals(old.role())
            && state.epoch() == old.epoch()
            && state.confirmation().equals(old.confirmation())
            && state.promotedAtRevision() == old.promotedAtRevision()
            && (state.delaySeconds() < 0) == (old.delaySeconds() < 0)
            && condition
                .map(StandbyReport::essence)
                .equals(oldCondition.map(StandbyReport::essence));
    return onlyProgress && isRecent(old.updatedAt(), it.now())
        ? new StandbyReport(old, oldCondition)
        : new StandbyReport(
            state(it, it.now().truncatedTo(ChronoUnit.SECONDS).toString()), condition);
  }

  /**
   * Returns a standby problem that a user has to fix. No such problem keeps the members from
   * serving reads.
   */
  static Optional<HealthDiagnosis.Trouble> trouble(ReportInputs it) {
    return EtcdSwitchReport.formerEtcd(it)
        .or(() ->
            obstacle(it)
                .map(hold -> new HealthDiagnosis.Trouble(hold.reason().reported(), hold.text())))
        .or(() -> of(it).condition().flatMap(StandbyReport::fencedOrRefused))
        .or(() -> EtcdSwitchReport.trouble(it));
  }

  private static Optional<HealthDiagnosis.Trouble> fencedOrRefused(Condition replicating) {
    return Reason.parse(replicating.getReason())
        .filter(reason -> reason == StandbyReason.FENCED || reason == StandbyReason.REFUSED)
        .map(reason -> new HealthDiagnosis.Trouble(reason, replicating.getMessage()));
  }

  /** Returns the earlier failure of this pass's action, if the action is a retry. */
  static Optional<Action.Hold> repeatedFailure(ReportInputs it) {
    return it.action() instanceof Action.StandbyCall call
        ? StandbyTransition.failure(it.seen(), call)
        : Optional.empty();
  }

  /**
   * Returns what blocks the next standby step. Also checks this pass's action, because before the
   * bootstrap there is no leader, and only the action then shows that a call keeps failing.
   */
  private static Optional<Action.Hold> obstacle(ReportInputs it) {
    return StandbyTransition.obstacle(it.desired(), it.seen())
        .or(() -> repeatedFailure(it))
        .or(() ->
            it.action() instanceof Action.Hold hold
                    && hold.reason() == HoldReason.STANDBY_CALL_FAILS
                ? Optional.of(hold)
                : Optional.empty());
  }

  private static String essence(Condition condition) {
    return condition.getReason() + "/" + condition.getObservedGeneration();
  }

  private static boolean isRecent(String time, Instant now) {
    try {
      return Duration.between(Instant.parse(time), now).abs().compareTo(REFRESH) < 0;
    } catch (DateTimeException e) {
      return false;
    }
  }

  private static StandbyState state(ReportInputs it, String updatedAt) {
    Optional<NodeStatus> leader = StandbyTransition.leader(it.seen());
    if (leader.isPresent()) {
      return leader.get().standby().map(now -> state(now, updatedAt)).orElse(StandbyState.NONE);
    }
    // Only a leader can change the role, so the last known role still holds.
    StandbyState old = it.before().standby();
    long delay = copies(old.role()) ? StandbyState.UNKNOWN : 0;
    return old.equals(StandbyState.NONE)
        ? old
        : new StandbyState(
            old.role(), old.epoch(), delay, delay, updatedAt, old.promotedAtRevision(), "");
  }

  private static StandbyState state(StandbyStatus status, String updatedAt) {
    long seconds =
        status
            .copying()
            .flatMap(Copying::delayMillis)
            .map(millis -> Duration.ofMillis(millis).toSeconds())
            .orElse(copies(status.role()) ? StandbyState.UNKNOWN : 0);
    return new StandbyState(
        status.role(),
        status.epoch(),
        seconds,
        seconds > 0 ? status.copying().orElseThrow().delayRevisions() : seconds,
        updatedAt,
        status.promotion().map(StandbyStatus.Promotion::revision).orElse(0L),
        status
            .copying()
            .flatMap(Copying::etcd)
            .flatMap(StandbyStatus.EtcdSwitch::confirmation)
            .map(StandbyStatus.Confirmation::code)
            .orElse(""));
  }

  /** Whether a cluster in this role copies a primary. */
  static boolean copies(String role) {
    return role.equals(StandbyStatus.STANDBY) || role.equals(StandbyStatus.PROMOTING);
  }

  private static Optional<Verdict> verdict(ReportInputs it, StandbyState state) {
    if (!it.desired().standby()) {
      return state.role().equals(StandbyStatus.FENCED) ? Optional.of(fenced(it)) : Optional.empty();
    }
    // Use the leader's replication state only if it has the current endpoints and credentials. With
    // earlier ones, it may be copying a different primary.
    Optional<Verdict> copying =
        StandbyTransition.leader(it.seen())
            .filter(leader -> StandbyTransition.hasAccess(it.seen(), leader))
            .flatMap(NodeStatus::standby)
            .filter(status -> status.role().equals(StandbyStatus.STANDBY))
            .flatMap(StandbyStatus::copying)
            .map(now -> EtcdSwitchReport.undoing(now).orElseGet(() -> copying(now)));
    return copying
        .or(() ->
            obstacle(it).map(hold -> new Verdict(false, hold.reason().reported(), hold.text())))
        .or(() -> Optional.of(notYet(it)));
  }

  private static Verdict copying(Copying copying) {
    return switch (copying.state()) {
      case Copying.FOLLOWING -> new Verdict(true, StandbyReason.FOLLOWING, copying.message());
      case Copying.LOADING -> new Verdict(false, StandbyReason.LOADING, copying.message());
      case Copying.REFUSED -> new Verdict(false, StandbyReason.REFUSED, copying.message());
      default -> new Verdict(false, StandbyReason.DISCONNECTED, copying.message());
    };
  }

  private static Verdict notYet(ReportInputs it) {
    if (it.seen().recorded().bootstrapped() && StandbyTransition.leader(it.seen()).isEmpty()) {
      return new Verdict(
          false, HealthReason.NO_LEADER, "the cluster copies nothing while it has no leader");
    }
    return new Verdict(
        false,
        StandbyReason.STARTING,
        "the cluster does not follow the primary in spec.replicaOf yet: see the Progressing"
            + " condition");
  }

  private static Verdict fenced(ReportInputs it) {
    return new Verdict(
        false,
        StandbyReason.FENCED,
        ("a standby has taken over, so this cluster refuses writes and copies nothing. To make it"
                + " a standby of the new primary, run: kubectl patch raftcluster %s -n %s"
                + " --type=merge -p"
                + " '{\"spec\":{\"replicaOf\":{\"endpoints\":[\"https://NEW-PRIMARY:8080\"]}}}'")
            .formatted(
                it.cluster().getMetadata().getName(), it.cluster().getMetadata().getNamespace()));
  }
}
