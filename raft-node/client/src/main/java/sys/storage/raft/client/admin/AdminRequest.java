package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.Member;

/** The request bodies of the admin calls. A member rejects unknown fields. */
public sealed interface AdminRequest {

  UUID clusterId();

  /**
   * The operator's fencing token. A member refuses an epoch that is lower than the highest one it
   * has seen.
   */
  long operatorEpoch();

  /**
   * Initializes a blank member as the only voter of a new cluster.
   *
   * @param member the member that the caller saw as blank. A different incarnation with the same
   *     name refuses the call
   */
  record Bootstrap(UUID clusterId, long operatorEpoch, Member member) implements AdminRequest {}

  record AddLearner(
      UUID clusterId, long operatorEpoch, long expectedConfigurationIndex, Member member)
      implements AdminRequest {}

  record RemoveLearner(
      UUID clusterId, long operatorEpoch, long expectedConfigurationIndex, Member member)
      implements AdminRequest {}

  /**
   * Waits for the learners to catch up, and reports their progress.
   *
   * @param timeoutMillis how long to wait for the learners, 0 to 60000; 0 returns immediately
   */
  record CatchUp(UUID clusterId, long operatorEpoch, long timeoutMillis) implements AdminRequest {}

  /**
   * Enters the joint configuration C(old,new).
   *
   * @param voters all voters of C(new)
   */
  record EnterJoint(
      UUID clusterId, long operatorEpoch, long expectedConfigurationIndex, List<Member> voters)
      implements AdminRequest {
    public EnterJoint {
      voters = List.copyOf(voters);
    }
  }

  record CommitNew(UUID clusterId, long operatorEpoch, long expectedConfigurationIndex)
      implements AdminRequest {}

  /**
   * Waits for the members to confirm the committed C(new).
   *
   * @param removed the members of the old configuration that are not in C(new), and must be told of
   *     their removal
   * @param timeoutMillis how long to wait for confirmations, 0 to 60000; 0 returns immediately
   */
  record LeaveJoint(
      UUID clusterId,
      long operatorEpoch,
      long expectedConfigurationIndex,
      List<Member> removed,
      long timeoutMillis)
      implements AdminRequest {
    public LeaveJoint {
      removed = List.copyOf(removed);
    }
  }

  /**
   * Transfers the leadership.
   *
   * @param target the new leader; if absent, the most up-to-date of the other voters
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record TransferLeader(UUID clusterId, long operatorEpoch, Optional<Member> target)
      implements AdminRequest {}

  record Snapshot(UUID clusterId, long operatorEpoch) implements AdminRequest {}

  /**
   * Makes the member the only voter of a new cluster. The member keeps its log and its state.
   *
   * @param clusterId the cluster that the member leaves
   * @param newClusterId an ID that has never been used before
   */
  record ForceNewCluster(UUID clusterId, long operatorEpoch, UUID newClusterId)
      implements AdminRequest {}

  /**
   * Deactivates a member of a cluster that a forced recovery has replaced. The member keeps its
   * data.
   *
   * @param clusterId the replaced cluster
   * @param member the member that the caller observed. Any other member refuses the call
   */
  record Fence(UUID clusterId, long operatorEpoch, Member member, UUID successorClusterId)
      implements AdminRequest {}

  /**
   * Restores the backup that was uploaded to a blank member, and makes that member the only voter
   * of a new cluster.
   *
   * @param clusterId an ID that has never been used before
   * @param member the member that the caller saw as blank. A different incarnation with the same
   *     name refuses the call
   */
  record Restore(UUID clusterId, long operatorEpoch, Member member) implements AdminRequest {}

  /**
   * Stores the primary's endpoints and credentials on one member. A blank member accepts the call
   * too. If the first member of a new cluster has these settings, the cluster refuses writes from
   * the start.
   *
   * @param clusterId the member uses the settings only while it belongs to this cluster
   * @param access the settings to store; absent to delete the stored settings
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record SetPrimaryAccess(UUID clusterId, long operatorEpoch, Optional<PrimaryAccess> access)
      implements AdminRequest {}

  /**
   * Makes the cluster a standby, or cancels its promotion.
   *
   * @param expectedRoleVersion see {@link StandbyStatus#roleVersion}
   */
  record Follow(UUID clusterId, long operatorEpoch, long expectedRoleVersion)
      implements AdminRequest {}

  /**
   * Starts the promotion of a standby.
   *
   * @param expectedRoleVersion see {@link StandbyStatus#roleVersion}
   */
  record Promote(UUID clusterId, long operatorEpoch, long expectedRoleVersion)
      implements AdminRequest {}

  /**
   * Starts a comparison with an etcd, or asks for its outcome.
   *
   * @param id chosen by the caller, and the same in each call about one comparison
   * @param etcd absent for the etcd that the cluster follows. The member does not store it
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Compare(UUID clusterId, long operatorEpoch, UUID id, Optional<PrimaryAccess> etcd)
      implements AdminRequest {}

  /**
   * Makes a member pass its stored access to an etcd on.
   *
   * @param receiver a voter or learner of the cluster, which may be the called member
   * @param forced whether the receiver, as the leader, forces a promotion
   */
  record SharePrimaryAccess(UUID clusterId, long operatorEpoch, Member receiver, boolean forced)
      implements AdminRequest {}

  /**
   * Confirms what the members cannot prove during a move from etcd.
   *
   * @param code see {@link StandbyStatus.Confirmation#code}. An outdated code has no effect
   */
  record Confirm(UUID clusterId, long operatorEpoch, String code) implements AdminRequest {}

  /**
   * Sets a member's list of voters, in the mode unsafe-early-vote. The member uses this list from
   * now on, regardless of its log. A blank member joins the cluster immediately. The request has no
   * expected configuration index, because the list is not a log entry.
   *
   * @param voters all voters
   */
  record UnsafePeers(UUID clusterId, long operatorEpoch, List<Member> voters)
      implements AdminRequest {
    public UnsafePeers {
      voters = List.copyOf(voters);
    }
  }

  /**
   * Switches to C(new) with a single log entry, in the mode unsafe-no-joint.
   *
   * @param voters all voters of C(new)
   */
  record UnsafeConfiguration(
      UUID clusterId, long operatorEpoch, long expectedConfigurationIndex, List<Member> voters)
      implements AdminRequest {
    public UnsafeConfiguration {
      voters = List.copyOf(voters);
    }
  }

  /**
   * Gives the user root a password and the role root, and enables authentication.
   *
   * @param password 1 to 72 bytes of UTF-8
   * @param version any client can read it in the member's status, so do not derive it from the
   *     password
   */
  record SetRootPassword(UUID clusterId, long operatorEpoch, String password, String version)
      implements AdminRequest {

    @Override
    public String toString() {
      return "SetRootPassword[version=" + version + "]";
    }
  }

  /**
   * Describes a user.
   *
   * @param owner any text, which a removal must repeat
   * @param password the empty text for a user without one. If it is absent, the password stays
   * @param skipRefusedQuotas whether the rest takes effect if a quota cannot be set. Members that
   *     support only feature levels below 14 refuse this field
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record DeclareUser(
      UUID clusterId,
      long operatorEpoch,
      String name,
      String owner,
      Optional<String> password,
      List<UsersApi.Prefix> prefixes,
      Optional<Boolean> skipRefusedQuotas)
      implements AdminRequest {

    @Override
    public String toString() {
      return "DeclareUser[name=" + name + "]";
    }
  }

  /** Names a user, who is left alone if it has another owner. */
  record RemoveUser(UUID clusterId, long operatorEpoch, String name, String owner)
      implements AdminRequest {}
}
