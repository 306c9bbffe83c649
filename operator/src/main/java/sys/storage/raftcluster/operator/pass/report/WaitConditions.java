package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;

/**
 * The conditions for which tools wait: {@code Reconciling} and {@code Stalled} for kstatus, which
 * Helm and Flux use, and {@code UpToDate} for {@code kubectl wait}. Exactly one of them is true.
 *
 * <p>Tools roll back at the first {@code Stalled=True}, so a new obstacle only makes it {@code
 * Unknown}. The time of that transition tells later passes, and later operators, how long the
 * obstacle has lasted. Each generation starts anew, because it may be the remedy. An {@link Outage}
 * is one obstacle, whichever of its two reasons it has.
 */
public final class WaitConditions {
  static final String UP_TO_DATE = "UpToDate";
  static final String RECONCILING = "Reconciling";
  static final String STALLED = "Stalled";

  private static final String TRUE = "True";
  private static final String FALSE = "False";
  private static final String UNKNOWN = "Unknown";

  private static final Set<Reason> OUTAGE =
      Set.of(HealthReason.NO_LEADER, HealthReason.QUORUM_LOST);

  /** How long an outage lasts on average before the check of an idle cluster finds it. */
  private static final Duration UNNOTICED = Duration.ofSeconds(2);

  private final List<Condition> before;
  private final long generation;
  private final Instant now;

  /**
   * Prepares the conditions of one status.
   *
   * @param before the conditions of the previous status
   */
  public WaitConditions(List<Condition> before, long generation, Instant now) {
    this.before = before;
    this.generation = generation;
    this.now = now;
  }

  /** Returns {@code others} with the three conditions, which replace older ones in place. */
  public List<Condition> addTo(List<Condition> others, SpecState state) {
    var byType = new LinkedHashMap<String, Condition>();
    Stream.concat(others.stream(), of(state)).forEach(it -> byType.put(it.getType(), it));
    return List.copyOf(byType.values());
  }

  Stream<Condition> of(SpecState state) {
    String stalled =
        state instanceof SpecState.Blocked blocked ? (hasStalled(blocked) ? TRUE : UNKNOWN) : FALSE;
    boolean done = state instanceof SpecState.InEffect;
    return Stream.of(
        condition(UP_TO_DATE, done ? TRUE : FALSE, state),
        condition(RECONCILING, done || stalled.equals(TRUE) ? FALSE : TRUE, state),
        condition(STALLED, stalled, state));
  }

  boolean hasStalled(SpecState.Blocked blocked) {
    return blocked.patience().isZero()
        || old(STALLED)
            .filter(old ->
                old.getStatus().equals(TRUE)
                    ? staysStalled(old, blocked)
                    : isAbout(old, blocked) && isOverdue(old, blocked))
            .isPresent();
  }

  /** Neither the start nor the end of an outage gives a stalled cluster new time. */
  private boolean staysStalled(Condition old, SpecState.Blocked blocked) {
    return isAbout(old, blocked)
        || (isCurrent(old)
            && !blocked.mayPass()
            && (isOutage(old) || OUTAGE.contains(blocked.reason())));
  }

  private boolean isOverdue(Condition old, SpecState.Blocked blocked) {
    return old.getStatus().equals(UNKNOWN)
        && !blocked.mayPass()
        && since(old).filter(it -> !it.plus(blocked.patience()).isAfter(now)).isPresent();
  }

  private boolean isAbout(Condition old, SpecState state) {
    boolean continues =
        isCurrent(old) || (state instanceof SpecState.Blocked blocked && blocked.outlastsEdits());
    return continues
        && (OUTAGE.contains(state.reason()) ? isOutage(old) : state.reason().matches(old));
  }

  private boolean isCurrent(Condition old) {
    return Objects.equals(old.getObservedGeneration(), generation);
  }

  private static boolean isOutage(Condition old) {
    return OUTAGE.stream().anyMatch(reason -> reason.matches(old));
  }

  /** Returns a condition that keeps the time of its last transition. */
  public Condition condition(String type, String status, SpecState state) {
    Instant since =
        old(type)
            .filter(old -> old.getStatus().equals(status))
            .filter(old -> !status.equals(UNKNOWN) || isAbout(old, state))
            .flatMap(WaitConditions::since)
            .orElseGet(() -> beginning(status, state).truncatedTo(ChronoUnit.SECONDS));
    return new ConditionBuilder()
        .withType(type)
        .withStatus(status)
        .withReason(state.reason().text())
        .withMessage(
            !Set.of(RECONCILING, STALLED).contains(type) || !status.equals(FALSE)
                ? state.text()
                : "see the UpToDate condition")
        .withLastTransitionTime(since.toString())
        .withObservedGeneration(generation)
        .build();
  }

  private Instant beginning(String status, SpecState state) {
    boolean wasAtRest =
        old(UP_TO_DATE).filter(it -> TRUE.equals(it.getStatus()) && isCurrent(it)).isPresent();
    return wasAtRest && status.equals(UNKNOWN) && OUTAGE.contains(state.reason())
        ? now.minus(UNNOTICED)
        : now;
  }

  private Optional<Condition> old(String type) {
    return before.stream().filter(it -> it.getType().equals(type)).findFirst();
  }

  private static Optional<Instant> since(Condition condition) {
    try {
      return Optional.ofNullable(condition.getLastTransitionTime()).map(Instant::parse);
    } catch (DateTimeException e) {
      return Optional.empty(); // The value was edited, and is written anew.
    }
  }
}
