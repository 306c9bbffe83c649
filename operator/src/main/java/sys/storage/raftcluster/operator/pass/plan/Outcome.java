package sys.storage.raftcluster.operator.pass.plan;

import sys.storage.raftcluster.operator.pass.reason.Reason;

/** The result of an {@link Action}. It is only reported to users; the planner never reads it. */
public sealed interface Outcome {

  /** The action has not been carried out yet, or needs no call at all, as when waiting. */
  record Pending() implements Outcome {}

  /**
   * @param complete false when the action has to be repeated until other members are ready
   */
  record Done(boolean complete) implements Outcome {}

  /**
   * The action was temporarily refused or got no answer. The next observation decides what to do.
   */
  record TryAgain(String why) implements Outcome {}

  /**
   * The action failed, and a retry alone will not help.
   *
   * @param why an explanation that a user can act on
   */
  record Failed(Reason reason, String why) implements Outcome {}
}
