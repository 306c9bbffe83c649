package sys.storage.raftcluster.operator.pass.loop;

import java.time.Duration;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;
import sys.storage.raftcluster.operator.pass.plan.Outcome;

/**
 * Chooses the delay until the next pass: short during a change, long when the cluster is idle.
 * Kubernetes events trigger the next pass earlier. A pass never waits for anything itself.
 */
final class RequeueDelay {

  private static final Duration NEXT_STEP = Duration.ofMillis(20);
  private static final Duration PROGRESS = Duration.ofMillis(100);
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(250);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

  /** Nothing in Kubernetes shows that a leader is lost, so this is how late that is noticed. */
  static final Duration AT_REST = Duration.ofSeconds(4);

  /**
   * While a change is waiting, the delay is the change's duration so far divided by this number,
   * because extra delay matters little to a change that is already slow. This back-off is needed
   * because polling is the largest CPU cost of the operator and the API server. Without it, many
   * clusters created at once on a small machine would never finish starting.
   */
  private static final int WAITED_PART = 16;

  private RequeueDelay() {}

  /**
   * Returns the delay until the next pass.
   *
   * @param underWay how long the current change has taken so far
   */
  static Duration after(Action action, Outcome outcome, Duration underWay) {
    return switch (outcome) {
      case Outcome.Done(boolean complete) -> complete ? NEXT_STEP : PROGRESS;
      case Outcome.TryAgain _ -> waiting(underWay);
      case Outcome.Failed _ -> LONGEST_WAIT;
      case Outcome.Pending _ -> pending(action, underWay);
    };
  }

  private static Duration pending(Action action, Duration underWay) {
    return switch (action) {
      case Action.Settled _ -> AT_REST;
      // No client can write until the user has seen that etcd may be stopped.
      case Action.Hold hold when hold.reason() == HoldReason.SWITCHING -> SHORTEST_WAIT;
      case Action.Hold(HoldReason reason, String _, var _) ->
          reason.isRest() ? AT_REST : reason.needsPerson() ? LONGEST_WAIT : waiting(underWay);
      case Action _ -> NEXT_STEP;
    };
  }

  private static Duration waiting(Duration underWay) {
    long part = underWay.toMillis() / WAITED_PART;
    return Duration.ofMillis(Math.clamp(part, SHORTEST_WAIT.toMillis(), LONGEST_WAIT.toMillis()));
  }
}
