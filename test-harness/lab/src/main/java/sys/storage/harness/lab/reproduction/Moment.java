package sys.storage.harness.lab.reproduction;

import java.util.Set;

/** An event of a run, as the space-time diagram shows it. */
sealed interface Moment {

  /** Returns the time on the history's clock. */
  long atNanos();

  /** A step of the schedule has taken effect. */
  record StepDone(long atNanos, String text) implements Moment {}

  /**
   * Two sides are partitioned from each other, until the next event of this type.
   *
   * @param right empty if the network is healed
   */
  record Cut(long atNanos, Set<String> left, Set<String> right) implements Moment {}

  /** A member is seen to be the leader. */
  record Leads(long atNanos, String member, long term) implements Moment {}

  /** A member had, or lacked, a majority when a client sent it a request during a partition. */
  record Counted(long atNanos, String member, Majority majority) implements Moment {}

  /** A client was answered by a member. */
  record Answered(long atNanos, String member, String text, boolean success) implements Moment {}

  /**
   * A member requested a vote from another member, or responded to such a request.
   *
   * @param lost whether the partition dropped the message
   */
  record Ballot(long atNanos, String from, String to, long term, Kind kind, boolean lost)
      implements Moment {}

  /** The type of a vote message. */
  enum Kind {
    ASKS,
    VOTES,
    DENIES
  }
}
