package sys.storage.harness.lab.soak;

import java.util.Locale;

/** The faults that a cluster must survive without losing data. */
enum FaultKind {
  /** A minority is cut off from the rest, in both directions. */
  PARTITION,
  /** The leader is cut off from all others. */
  LEADER_PARTITION,
  /** Two members cannot reach each other, but both can reach the rest. */
  PARTIAL_PARTITION,
  /** A member receives messages, but all messages that it sends are dropped. */
  ONE_WAY_PARTITION,
  /** Every member is cut off from every other, so there is no quorum. */
  SHATTER,
  /** All messages of a member are delayed. */
  DELAY,
  /** Messages of a member are lost at random. */
  LOSS,
  /** Messages of a member are duplicated at random. */
  DUPLICATION,
  /** Messages of a member are reordered. */
  REORDERING,
  /** The disk of a member is slow. */
  SLOW_FSYNC,
  /** An fsync of a member fails, which makes the member exit. */
  FAILED_FSYNC,
  /** SIGKILL of a member. */
  KILL,
  /** SIGKILL of the leader. */
  LEADER_KILL,
  /** SIGKILL of as many members as possible without losing the quorum. */
  MINORITY_KILL,
  /** SIGKILL of all members at once. */
  ALL_KILL,
  /** SIGSTOP of a member, followed by SIGCONT. */
  PAUSE,
  /** SIGSTOP of the leader, followed by SIGCONT. The member resumes believing that it leads. */
  LEADER_PAUSE,
  /** Leadership is transferred to another voter, several times in a row. */
  ELECTIONS,
  /** SIGKILL of the operator, followed by a restart. */
  OPERATOR_KILL,
  /** The pod of a member is deleted with no grace period, and recreated with the same disk. */
  POD_KILL,
  /** A member loses its disk while all other members are healthy. */
  WIPE;

  /** Returns the name that the output shows. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
