package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.observe.ObservedPrimary;
import sys.storage.raftcluster.operator.pass.observe.RootPassword;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/** The next action of the operator. */
public sealed interface Action {

  /** The step of a membership change to show in the status; empty keeps the current step. */
  default Optional<ReconfigStep> step() {
    return Optional.empty();
  }

  /** Whether this action starts a membership change, and so counts against the rate limit. */
  default boolean startsChange() {
    return false;
  }

  /** The cluster matches the spec, so there is nothing to do. */
  record Settled() implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.NONE);
    }
  }

  /**
   * The operator has to wait.
   *
   * @param text an explanation that a user can act on
   */
  record Hold(HoldReason reason, String text, Optional<ReconfigStep> step) implements Action {

    /** Waits, and keeps the step that the status currently shows. */
    static Hold asBefore(HoldReason reason, String text) {
      return new Hold(reason, text, Optional.empty());
    }

    /** Waits, and makes the status show that no membership change is under way. */
    static Hold atRest(HoldReason reason, String text) {
      return new Hold(reason, text, Optional.of(ReconfigStep.NONE));
    }
  }

  // ---- One write to Kubernetes -------------------------------------------------------------

  /**
   * Writes the id of the Raft cluster into the status.
   *
   * @param adopted the id that the nodes already have; empty to generate a new one
   */
  record RecordClusterId(Optional<UUID> adopted) implements Action {}

  /** Creates or repairs one object. */
  record Apply(ManagedObject piece, int replicas, DisruptionBudget budget) implements Action {}

  /**
   * Writes one of the TLS Secrets, or deletes it if it should not exist.
   *
   * @param stage the TLS stage that the members should reach
   */
  record KeepCertificates(TlsSecret secret, TlsStage stage) implements Action {}

  /** Starts a pod that tests whether Kubernetes provides such a volume. */
  record ProbeVolume(VolumeRequest request) implements Action {}

  /** Deletes the pod of {@link ProbeVolume}, and with it the volume. */
  record DeleteProbe(String pod, String uid) implements Action {}

  record Scale(int from, int to) implements Action {}

  /** Sets the PodDisruptionBudget: how many pods may be evicted at once. */
  record LimitDisruption(DisruptionBudget budget) implements Action {}

  /**
   * @param uid the claim is deleted only if it still has this UID
   */
  record DeleteClaim(String claim, String uid, String why) implements Action {}

  /**
   * Deletes a claim, but keeps its PersistentVolume with the data.
   *
   * @param uid the claim is deleted only if it still has this UID
   */
  record ReleaseVolume(String claim, String uid, String volume, String why) implements Action {}

  /**
   * Deletes a pod without waiting for its kubelet. The process may still run, so the next pod must
   * not get the same disk.
   *
   * @param uid the pod is deleted only if it still has this UID
   */
  record ForceDeletePod(String pod, String uid, String why) implements Action {}

  /**
   * @param uid the pod is deleted only if it still has this UID
   * @param keptClaim name of the claim that the next pod must reuse; empty if the disk may be
   *     deleted with the pod. If the named claim is being deleted, the pod is left alone, because
   *     deleting the pod would destroy the disk
   */
  record DeletePod(String pod, String uid, Optional<String> keptClaim, String why)
      implements Action {}

  /**
   * Sets an annotation of the RaftCluster, unless the resource has changed since it was read.
   *
   * @param value empty to remove the annotation
   * @param reason the reason of the Kubernetes event that reports the change
   * @param text the purpose of the change, as a sentence
   * @param removed other annotations, which the same write removes
   */
  record Annotate(
      String annotation, Optional<String> value, Reason reason, String text, List<String> removed)
      implements Action {

    public Annotate(String annotation, Optional<String> value, Reason reason, String text) {
      this(annotation, value, reason, text, List.of());
    }

    /** The new value of each annotation; empty to remove it. */
    public Map<String, Optional<String>> changes() {
      var changes = new TreeMap<>(Map.of(annotation, value));
      removed.forEach(name -> changes.put(name, Optional.empty()));
      return changes;
    }
  }

  /**
   * @param version the claim is expanded only if it still has this resource version
   */
  record GrowClaim(String claim, String version, long bytes) implements Action {}

  /**
   * Marks a claim as belonging to the RaftCluster. Also ensures that Kubernetes does not
   * garbage-collect the claim when another object is deleted.
   *
   * @param version the claim is changed only if it still has this resource version
   */
  record OwnClaim(String claim, String version) implements Action {}

  /**
   * Restores the label by which the StatefulSet and the Services select a pod, and gives the pod
   * the labels and annotations of the spec.
   *
   * @param version the pod is changed only if it still has this resource version
   */
  record LabelPod(String pod, String version) implements Action {}

  // ---- One call to a node --------------------------------------------------------------------

  /**
   * The node that a call is meant for.
   *
   * @param address IP address of the node's pod
   * @param configurationIndex log index of the Raft configuration on which the planner based the
   *     call
   */
  record Addressee(String pod, String address, UUID clusterId, long configurationIndex) {}

  /**
   * Creates the Raft cluster with one node as its only voter.
   *
   * @param member the member that was observed to be blank, that is, to have no data yet
   */
  record Bootstrap(Addressee node, MemberId member) implements Action {}

  /**
   * Starts a pod that uploads a backup to the first node. That node then creates the cluster from
   * the backup.
   *
   * @param member the member that was observed to be blank, that is, to have no data yet
   */
  record Restore(Addressee node, MemberId member) implements Action {}

  /**
   * Makes one member the only voter of a new cluster.
   *
   * @param survivor a description of the member and the end of its log, for messages
   */
  record ForceNewCluster(Addressee node, UUID newClusterId, String survivor) implements Action {}

  /**
   * Makes a former member refuse clients. The member keeps its data.
   *
   * @param successor the cluster that has replaced the member's cluster
   */
  record Fence(Addressee node, MemberId member, UUID successor) implements Action {}

  record AddLearner(Addressee leader, MemberId member, boolean startsChange) implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.ADD_LEARNER);
    }
  }

  /** Adds a node that has no data yet as a read replica: a learner that is never promoted. */
  record AddReadReplica(Addressee leader, MemberId member) implements Action {}

  /** Gives root the password unless root has it, and enables authentication. */
  record SetRootPassword(Addressee leader, RootPassword password) implements Action {}

  record RemoveLearner(Addressee leader, MemberId member) implements Action {}

  record CatchUp(Addressee leader, SortedSet<MemberId> learners) implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.CATCH_UP);
    }
  }

  /**
   * @param partOfChange false when leadership is transferred only because the leader's pod is about
   *     to stop
   */
  record TransferLeader(
      Addressee leader, MemberId target, boolean partOfChange, boolean startsChange)
      implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return partOfChange ? Optional.of(ReconfigStep.LEADER_TRANSFER) : Optional.empty();
    }
  }

  record EnterJoint(Addressee leader, SortedSet<MemberId> voters, boolean startsChange)
      implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.ENTER_JOINT);
    }
  }

  record CommitNew(Addressee leader) implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.COMMIT_NEW);
    }
  }

  /**
   * Ends a membership change by making sure that the members know the new configuration.
   *
   * @param removed members to notify of their removal
   * @param waitingFor members that are known not to have confirmed the new configuration yet
   */
  record LeaveJoint(Addressee leader, SortedSet<MemberId> removed, SortedSet<MemberId> waitingFor)
      implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.LEAVE_JOINT);
    }
  }

  // ---- One call that makes a cluster a standby or a primary ------------------------------------

  /** A call to a node that {@link StandbyTransition} has planned. */
  sealed interface StandbyCall extends Action {

    Addressee node();

    /** The name under which failures are remembered: see {@link ObservedPrimary#failing}. */
    default String key() {
      return ObservedPrimary.ROLE;
    }
  }

  /**
   * Gives a member the endpoints and credentials with which it connects to the primary cluster.
   *
   * @param access empty to delete the endpoints and credentials that the member has stored
   */
  record SetPrimaryAccess(Addressee node, Optional<PrimaryAccess> access) implements StandbyCall {
    @Override
    public String key() {
      return node.pod();
    }
  }

  /**
   * @param roleVersion the role is changed only if it still has this version
   */
  record Follow(Addressee node, long roleVersion) implements StandbyCall {}

  /**
   * @param roleVersion the role is changed only if it still has this version
   */
  record Promote(Addressee node, long roleVersion) implements StandbyCall {}

  /** Hands a person's confirmation to the leader of a cluster that follows an etcd. */
  record Confirm(Addressee node, String code) implements StandbyCall {}

  // ---- Membership steps that the unsafe modes use in place of the safe ones --------------------

  /**
   * Tells one node which members vote, bypassing the Raft log.
   *
   * @param node any node that does not use these voters yet, whether or not it is the leader
   */
  record UnsafePeers(Addressee node, SortedSet<MemberId> voters, boolean startsChange)
      implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.UNSAFE_PEERS);
    }
  }

  /** Switches to the new voters without a joint configuration. */
  record UnsafeConfiguration(Addressee leader, SortedSet<MemberId> voters, boolean startsChange)
      implements Action {
    @Override
    public Optional<ReconfigStep> step() {
      return Optional.of(ReconfigStep.UNSAFE_CONFIGURATION);
    }
  }
}
