package sys.storage.raftcluster.operator.model;

/** What happens between two passes of the operator, or in the middle of one. */
public sealed interface Incident {

  /** The operator makes so many passes. */
  record Passes(int count) implements Incident {}

  // Users.

  record Replicas(int replicas) implements Incident {}

  record Storage(int gibibytes) implements Incident {}

  record Paused(boolean paused) implements Incident {}

  record RetainStorage(boolean retain) implements Incident {}

  /**
   * @param runs false: no pod of it can run
   */
  record NewTemplate(boolean runs) implements Incident {}

  record Replace(int ordinal) implements Incident {}

  /** A person orders that the member goes on alone, and takes that back when it is refused. */
  record ForceNewCluster(int ordinal, Others others) implements Incident {}

  /** What has become of the other members. */
  enum Others {
    AS_THEY_ARE,
    DOWN,
    /** A partition has left the member, the operator and the person on one side. */
    SPLIT_OFF
  }

  record ScaleByHand(int replicas) implements Incident {}

  /** Deletes claim and pod, where the others hold everything. */
  record Wipe(int ordinal) implements Incident {}

  record DeleteClaimUnderPod(int ordinal) implements Incident {}

  /** Evicts so many pods one after the other, each only if the budget allows it. */
  record Drain(int ordinal, int pods) implements Incident {}

  // Machines and networks.

  record Crash(int ordinal) implements Incident {}

  record LosePod(int ordinal) implements Incident {}

  record NoRoom(int ordinal) implements Incident {}

  /** The other members do not hear it any more. */
  record CutOff(int ordinal) implements Incident {}

  /** The operator does not hear it any more. */
  record Silence(int ordinal) implements Incident {}

  record MoveLeader(int choice) implements Incident {}

  /** All pods run, and all is heard. */
  record Recover() implements Incident {}

  // The operator's own eyes and hands.

  /** Watches of the StatefulSet and the services show for so many passes what they show now. */
  record StaleWorkload(int passes) implements Incident {}

  record StaleClaims(int passes) implements Incident {}

  /**
   * @param call of the operator that goes wrong, counted from now
   */
  record Trip(int call, CallFault callFault) implements Incident {}

  /** Something happens right before a call, after the operator has looked. */
  record Meanwhile(int call, Incident incident) implements Incident {}

  /** Right before a call the operator is frozen; another one takes over and makes its passes. */
  record Overtaken(int call, Incident incident, int passes) implements Incident {}
}
