package sys.storage.raftcluster.operator.pass.report;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.reason.AuthReason;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** Describes actions. The log, events and conditions all use the same wording. */
public final class ActionDescriptions {

  private ActionDescriptions() {}

  /** Returns the action as a Kubernetes reason: one word in CamelCase. */
  public static Reason reason(Action action) {
    return switch (action) {
      case Action.Settled _ -> ProgressReason.SETTLED;
      case Action.Hold(var reason, String _, var _) -> reason.reported();
      case Action.RecordClusterId _ -> ProgressReason.CLUSTER_ID_RECORDED;
      case Action.Apply _ -> ProgressReason.APPLIED;
      case Action.KeepCertificates _ -> TlsReason.CERTIFICATES_KEPT;
      case Action.Scale _ -> ProgressReason.SCALED;
      case Action.LimitDisruption _ -> ProgressReason.DISRUPTION_LIMITED;
      case Action.DeleteClaim _ -> ProgressReason.CLAIM_DELETED;
      case Action.ReleaseVolume _ -> ProgressReason.VOLUME_RELEASED;
      case Action.ProbeVolume _, Action.DeleteProbe _ -> ProgressReason.MOVING_STORAGE;
      case Action.ForceDeletePod _ -> ProgressReason.POD_FORCE_DELETED;
      case Action.DeletePod _ -> ProgressReason.POD_RESTARTED;
      case Action.Annotate it -> it.reason();
      case Action.GrowClaim _ -> ProgressReason.CLAIM_GROWN;
      case Action.OwnClaim _ -> ProgressReason.CLAIM_OWNED;
      case Action.LabelPod _ -> ProgressReason.POD_LABELLED;
      case Action.Bootstrap _ -> ProgressReason.BOOTSTRAPPED;
      case Action.Restore _ -> ProgressReason.RESTORING;
      case Action.ForceNewCluster _ -> HealthReason.NEW_CLUSTER_FORCED;
      case Action.Fence _ -> ProgressReason.MEMBER_FENCED;
      case Action.AddLearner _ -> ProgressReason.ADD_LEARNER;
      case Action.AddReadReplica _ -> ProgressReason.ADD_READ_REPLICA;
      case Action.RemoveLearner _ -> ProgressReason.REMOVE_LEARNER;
      case Action.CatchUp _ -> ProgressReason.CATCH_UP;
      case Action.TransferLeader _ -> ProgressReason.LEADER_TRANSFER;
      case Action.EnterJoint _ -> ProgressReason.ENTER_JOINT;
      case Action.CommitNew _ -> ProgressReason.COMMIT_NEW;
      case Action.LeaveJoint _ -> ProgressReason.LEAVE_JOINT;
      case Action.SetPrimaryAccess _ -> StandbyReason.SET_PRIMARY_ACCESS;
      case Action.SetRootPassword _ -> AuthReason.SET_ROOT_PASSWORD;
      case Action.Follow _ -> StandbyReason.FOLLOW;
      case Action.Promote _ -> StandbyReason.PROMOTE;
      case Action.Confirm _ -> StandbyReason.CONFIRM;
      case Action.UnsafePeers _ -> ProgressReason.UNSAFE_PEERS;
      case Action.UnsafeConfiguration _ -> ProgressReason.UNSAFE_CONFIGURATION;
    };
  }

  /** Describes the action in a sentence that contains no constantly changing numbers. */
  public static String text(Action action) {
    return switch (action) {
      case Action.Settled _ -> "the cluster matches the spec";
      case Action.Hold(var _, String text, var _) -> text;
      case Action.RecordClusterId _ -> "record the ID of the Raft cluster";
      case Action.Apply(ManagedObject managedObject, int _, var _) ->
          "create or repair the " + kind(managedObject);
      case Action.KeepCertificates(TlsSecret secret, TlsStage stage) -> text(secret, stage);
      case Action.Scale(int from, int to) ->
          "scale the StatefulSet from %d to %d pods".formatted(from, to);
      case Action.LimitDisruption(DisruptionBudget budget) ->
          "allow evictions that leave %d of the pods %s ready"
              .formatted(budget.minAvailable(), String.join(", ", budget.pods()));
      case Action.DeleteClaim(String claim, String _, String why) ->
          "delete claim %s: %s".formatted(claim, why);
      case Action.ReleaseVolume(String claim, String _, String volume, String why) ->
          "delete claim %s and keep its PersistentVolume %s: %s".formatted(claim, volume, why);
      case Action.ProbeVolume(var request) -> "test a volume with " + request.text();
      case Action.DeleteProbe(String pod, String _) ->
          "delete pod %s and the volume that it tested".formatted(pod);
      case Action.ForceDeletePod(String pod, String _, String why) ->
          "delete pod %s without waiting for its Kubernetes node: %s".formatted(pod, why);
      case Action.DeletePod(String pod, String _, var _, String why) ->
          "restart pod %s: %s".formatted(pod, why);
      case Action.Annotate it -> it.text();
      case Action.GrowClaim(String claim, String _, long bytes) ->
          "grow claim %s to %d bytes".formatted(claim, bytes);
      case Action.OwnClaim(String claim, String _) ->
          "mark claim %s as part of the RaftCluster, and exempt it from garbage collection"
              .formatted(claim);
      case Action.LabelPod(String pod, String _) ->
          "update the labels and annotations of pod %s".formatted(pod);
      case Action.Bootstrap(Action.Addressee node, var _) ->
          "bootstrap the cluster with %s as its only voter".formatted(node.pod());
      case Action.Restore(Action.Addressee node, var _) ->
          "restore the backup in spec.restoreFrom to %s, which bootstraps the cluster from it"
              .formatted(node.pod());
      case Action.ForceNewCluster(var _, var newClusterId, String survivor) ->
          ("create Raft cluster %s from %s: acknowledged writes that this member does not have"
                  + " are lost")
              .formatted(newClusterId, survivor);
      case Action.Fence(Action.Addressee node, var _, var _) ->
          "make %s refuse clients, because it belongs to the former Raft cluster %s"
              .formatted(node.pod(), node.clusterId());
      case Action.AddLearner(var _, MemberId member, boolean _) ->
          "add %s as a learner".formatted(member.name());
      case Action.AddReadReplica(var _, MemberId member) ->
          "add %s as a read replica".formatted(member.name());
      case Action.RemoveLearner(var _, MemberId member) ->
          "remove the learner %s, which is no longer needed".formatted(member.name());
      case Action.CatchUp(var _, var learners) ->
          "wait for %s to store the log durably".formatted(names(learners));
      case Action.TransferLeader(
              Action.Addressee leader,
              MemberId target,
              boolean part,
              boolean _) ->
          "transfer leadership from %s, which %s, to %s"
              .formatted(leader.pod(), part ? "is about to leave" : "may stop soon", target.name());
      case Action.EnterJoint(var _, var voters, boolean _) ->
          "enter the joint configuration with the new voters %s".formatted(names(voters));
      case Action.UnsafePeers(Action.Addressee node, var voters, boolean _) ->
          "UNSAFE: make %s use the voter list %s, regardless of its log"
              .formatted(node.pod(), names(voters));
      case Action.UnsafeConfiguration(var _, var voters, boolean _) ->
          "UNSAFE: change the voters to %s in one entry, without a joint configuration"
              .formatted(names(voters));
      case Action.SetPrimaryAccess(Action.Addressee node, var access) ->
          access.isPresent()
              ? "give %s the access to the primary".formatted(node.pod())
              : "delete the access to the former primary from %s".formatted(node.pod());
      case Action.SetRootPassword _ ->
          "ensure that authentication is on, and that root has the password in its Secret";
      case Action.Follow _ -> "make the cluster a standby of the primary in spec.replicaOf";
      case Action.Promote _ -> "promote the standby, because spec.replicaOf was removed";
      case Action.Confirm(var _, String code) ->
          "hand the confirmation %s to the leader".formatted(code);
      case Action.CommitNew _ ->
          "leave the joint configuration, so that only the new voters decide";
      case Action.LeaveJoint(var _, var _, var waitingFor) ->
          waitingFor.isEmpty()
              ? "confirm that every member knows the new configuration"
              : "inform %s of the new configuration".formatted(names(waitingFor));
    };
  }

  private static String text(TlsSecret secret, TlsStage stage) {
    return switch (secret) {
      case USER_AUTHORITY -> "maintaining the certificate authority for RaftUsers";
      case AUTHORITY ->
          "maintain the CA of the members' certificate, or remove a CA that is no longer used";
      case MEMBERS ->
          switch (stage) {
            case OFF -> "remove the members' certificate, which no pod uses any more";
            case BOTH -> "let members accept both TLS and plain text";
            case REQUIRED -> "let members accept only TLS";
            case LEAVING -> "let members restart without a certificate";
          };
    };
  }

  static String kind(TlsSecret secret) {
    return switch (secret) {
      case AUTHORITY -> "Secret of the certificate authority";
      case USER_AUTHORITY -> "Secret of the certificate authority for RaftUsers";
      case MEMBERS -> "Secret of the members' certificate";
    };
  }

  static String kind(ManagedObject managedObject) {
    return switch (managedObject) {
      case ADMIN_SECRET -> "secret of the admin API";
      case ROOT_SECRET -> "Secret of root";
      case PEER_SERVICE -> "service for peers";
      case CLIENT_SERVICE -> "service for clients";
      case DISRUPTION_BUDGET -> "disruption budget";
      case STATEFUL_SET -> "StatefulSet";
      case READ_SERVICE -> "service for reads";
      case READ_REPLICAS -> "StatefulSet of the read replicas";
    };
  }

  private static String names(Collection<MemberId> members) {
    return members.stream().map(MemberId::name).collect(joining(", "));
  }
}
