package sys.storage.raftcluster.operator.model;

import java.util.List;

/** What happens between two passes of the operator, or in the middle of one. */
public sealed interface Incident {

  /** The operator makes so many passes. */
  record Passes(int count) implements Incident {}

  // Users.

  record Replicas(int replicas) implements Incident {}

  record Storage(int gibibytes) implements Incident {}

  /** Sets the class and the permission to move. Only that permission allows a smaller size. */
  record Volumes(String storageClass, int gibibytes, boolean replace) implements Incident {}

  record Paused(boolean paused) implements Incident {}

  record RetainStorage(boolean retain) implements Incident {}

  /**
   * @param runs false: no pod of it can run
   */
  record NewTemplate(boolean runs) implements Incident {}

  record Healing(boolean on) implements Incident {}

  record Replace(int ordinal) implements Incident {}

  /** A person orders that the member goes on alone, and takes that back when it is refused. */
  record ForceNewCluster(int ordinal, Others others) implements Incident {}

  /** What has become of the other members. */
  enum Others {
    AS_THEY_ARE,
    DOWN,
    /** Their nodes are dead, and the operator has made passes until Kubernetes noticed. */
    NODES_DEAD,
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

  /** Incidents that matter only in close succession, which chance alone rarely produces. */
  record Series(List<Incident> incidents) implements Incident {}

  /** An incident of Kubernetes nodes. A choice selects one of the nodes that exist. */
  sealed interface OfNodes extends Incident {}

  record KillNode(int choice) implements OfNodes {}

  /** Kills all nodes in the zone of the chosen one. */
  record KillZone(int choice) implements OfNodes {}

  record HangKubelet(int choice) implements OfNodes {}

  /** Cordons the node, and evicts those of its pods that the budget allows. */
  record DrainNode(int choice) implements OfNodes {}

  /** Deletes the node with its local volumes, and adds one in the same zone. */
  record ReplaceNode(int choice) implements OfNodes {}

  record AddNode(int zone) implements OfNodes {}

  /** Kubernetes keeps showing the pod's current readiness for so many steps. */
  record LateReadiness(int ordinal, int steps) implements OfNodes {}

  record NodesReadable(boolean readable) implements OfNodes {}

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
