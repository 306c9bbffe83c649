package sys.storage.harness.simulation.fault;

/** The kinds of fault. Each run enables a subset of them. */
public enum Fault {
  /** The power of a machine fails: what was not fsynced is lost, or torn. */
  POWER_LOSS,
  /** A process is killed. */
  KILL,
  /** The leader's machine loses power. */
  LEADER_LOSS,
  /** All machines lose power at once. */
  BLACKOUT,
  /** A process is paused for a while. */
  PAUSE,
  /** A machine is suspended: its monotonic clock stands still. */
  SUSPENSION,
  /** A volume is lost, provided that the other members can do without it. */
  WIPE,
  /** A backup of a disk is restored on another machine, and a process is started from it. */
  COPY,
  /** Bits flip on a disk, provided that the other members can do without it. */
  DISK_DAMAGE,
  /** The leader crashes just before or just after a step of a membership change. */
  LEADER_FALLS_IN_CHANGE,
  /** A new leader is elected. The old leader does not notice, and clients can still reach it. */
  LEADER_LEFT_BEHIND,
  /** The leader is cut off and its successor crashes. It reconnects under a third leader. */
  LEADERS_IN_TURN,
  /** Two members campaign at once, and a member that votes for one of them is killed. */
  CONTESTED_ELECTION,
  /** A learner is cut off until it needs a snapshot. It reconnects in a joint configuration. */
  LEARNER_LEFT_BEHIND,
  /**
   * The leader removes itself from the voters, and no other member can be elected until the old
   * leader reconnects.
   */
  LEADER_LEFT_OUT,
  /** The network splits the machines into two groups. */
  PARTITION,
  /** One machine is cut off. */
  ISOLATION,
  /** Nothing passes in one direction between two machines. */
  ONE_WAY_CUT,
  /** All messages in one direction between two machines are held, or a few appends arrive late. */
  CLOG,
  /** The network loses, duplicates and delays messages. */
  BAD_NETWORK,
  /** Some messages are corrupted in transit, so the receiver must refuse them. */
  GARBLED_MESSAGES,
  /**
   * A random disk is slow, or the disk of a member that receives a snapshot and is then cut off.
   */
  SLOW_DISK,
  /** Every fsync fails. */
  FAILING_DISK,
  FULL_DISK,
  /** Every fsync hangs. */
  HANGING_DISK,
  /** The transport believes that a peer cannot be reached. */
  UNREACHABLE,
  /** An administrator asks for a leadership transfer. */
  TRANSFER,
  /** The operator is killed and started again. */
  OPERATOR_LOSS,
  /** A second operator acts beside the first for a while. */
  SECOND_OPERATOR,
  /** An administrator bypasses the operator and changes the voters, regardless of the leader. */
  FOREIGN_CHANGE,
  /** An administrator sends requests that must be refused. */
  FOREIGN_NONSENSE,
  /** The operator cannot reach a member or the API server. */
  OPERATOR_CUT,
  /** The operator's calls arrive late, some of them after the operator has been killed. */
  OPERATOR_LATE,
  /** The API server refuses calls, or carries them out and answers with an error. */
  API_TROUBLE,
  /** The user changes the number of replicas. */
  SCALE,
  /** The user changes the pods' template. */
  NEW_TEMPLATE,
  /** The user changes the election timeout: the followers are restarted before the leader. */
  NEW_ELECTION_TIMEOUT
}
