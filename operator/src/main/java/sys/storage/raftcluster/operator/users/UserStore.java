package sys.storage.raftcluster.operator.users;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.client.settings.Sizes;
import sys.storage.raftcluster.api.PrefixSpec;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.act.OperatorEpoch;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.reason.UserReason;
import sys.storage.raftcluster.operator.users.login.LoginEntries;

/** The admin calls for the users of one cluster. */
record UserStore(RaftCluster cluster, Observation seen, AdminClients nodes, OperatorEpoch epoch) {
  /**
   * Each quota belongs to a user. That of a grant outlasts the guests, so it has a user of its own,
   * whose name is this text and the prefix, and who cannot log in.
   */
  static final String QUOTA_HOLDER = "quota:";

  /**
   * Makes the store's user match the resource, and returns once the cluster serves it.
   *
   * @param password as in {@link AdminRequest.DeclareUser}
   */
  UsersApi.Declared declare(AdmittedUser user, Optional<String> password) throws Obstacle {
    // The quota comes first, so that a guest never writes without it.
    Optional<Grant> limited = user.grant().filter(Grant::hasQuota);
    Optional<UsersApi.Declared> quota =
        limited.isPresent() ? Optional.of(declareQuota(limited.get())) : Optional.empty();
    UsersApi.Declared declared = declare(user.name(), user.mark(), password, user.prefixes());
    if (Protection.of(cluster).auth().asked() && !declared.authEnabled()) {
      throw waiting("it has not enabled authentication yet");
    }
    if (seen.pods().values().stream().noneMatch(ObservedPod::ready)) {
      throw waiting("none of its members is ready");
    }
    return quota.map(it -> withQuotaOf(it, declared)).orElse(declared);
  }

  /** The store's reason for a refusal could name another user. */
  private static UsersApi.Declared withQuotaOf(UsersApi.Declared holder, UsersApi.Declared user) {
    return new UsersApi.Declared(
        user.alreadyDone(),
        user.authEnabled(),
        holder.quotas(),
        user.hasPassword(),
        holder
            .refusedQuota()
            .map(_ -> "the quota of the grant cannot be set: tell the owner of the cluster"));
  }

  private UsersApi.Declared declareQuota(Grant grant) throws Obstacle {
    String holder = QUOTA_HOLDER + grant.prefix();
    var prefixes = List.of(new PrefixSpec(grant.prefix(), PrefixSpec.Access.READ, grant.quota()));
    UsersApi.Declared declared = declare(holder, "grant", Optional.empty(), prefixes);
    // Without any password, a certificate would log in. This one is not stored anywhere else.
    return declared.hasPassword()
        ? declared
        : declare(holder, "grant", Optional.of(LoginEntries.drawPassword()), prefixes);
  }

  private UsersApi.Declared declare(
      String name, String mark, Optional<String> password, List<PrefixSpec> prefixes)
      throws Obstacle {
    NodeStatus leader = leader();
    return require(
        at(leader)
            .declareUser(
                new AdminRequest.DeclareUser(
                    leader.clusterId().orElseThrow(),
                    operatorEpoch(leader),
                    name,
                    ownerPrefix(leader) + mark,
                    password,
                    prefixes.stream().map(UserStore::prefix).toList(),
                    Optional.of(true))));
  }

  /**
   * Returns the owners of the declared users that need a RaftUser here, by name. A restored cluster
   * must not accept the original's logins, whereas a promoted standby takes over its applications.
   * Guests always need a grant here.
   */
  Map<String, String> ownUsers() throws Obstacle {
    NodeStatus leader = leader();
    var owners = new TreeMap<>(require(at(leader).declaredUsers()).owners());
    if (promotions(leader) > 0 && !cluster.getSpec().restoreFrom().asked()) {
      String namespace = cluster.getMetadata().getNamespace();
      owners
          .entrySet()
          .removeIf(it ->
              !it.getValue().startsWith(ownerPrefix(leader))
                  && !it.getKey().startsWith(QUOTA_HOLDER)
                  && !UserName.parse(it.getKey(), namespace).isGuest());
    }
    return owners;
  }

  void remove(String user, String owner) throws Obstacle {
    NodeStatus leader = leader();
    var _ =
        require(
            at(leader)
                .removeUser(
                    new AdminRequest.RemoveUser(
                        leader.clusterId().orElseThrow(), operatorEpoch(leader), user, owner)));
  }

  /** Asks each member that answers how it treats client certificates. */
  List<UsersApi.ClientTrust> clientTrust() throws Obstacle {
    var all = new ArrayList<UsersApi.ClientTrust>();
    for (NodeStatus member : seen.active().toList()) {
      all.add(require(at(member).clientTrust()));
    }
    if (all.isEmpty()) {
      throw waiting("none of its members answers");
    }
    return all;
  }

  /** The epoch is 0 or 1 until the first promotion. */
  private static long promotions(NodeStatus leader) {
    return Math.max(0, leader.standby().map(StandbyStatus::epoch).orElse(0L) - 1);
  }

  /** A standby at another site can have its primary's name, but not its number of promotions. */
  private String ownerPrefix(NodeStatus leader) {
    return "%s/%s/%d/"
        .formatted(
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName(),
            promotions(leader));
  }

  /**
   * The count of a new Lease starts again, and an idle cluster gets no other call to notice that.
   */
  private long operatorEpoch(NodeStatus leader) {
    if (epoch.getAsLong() < leader.operatorEpoch()) {
      var _ = epoch.raiseAbove(leader.operatorEpoch());
    }
    return epoch.getAsLong();
  }

  private NodeStatus leader() throws Obstacle {
    NodeStatus leader =
        seen.leader()
            .asOptional()
            .filter(_ -> seen.recorded().bootstrapped())
            .orElseThrow(() -> waiting("it has no leader"));
    if (cluster.getSpec().replicaOf().asked()
        || leader.standby().filter(it -> !it.role().equals(StandbyStatus.PRIMARY)).isPresent()) {
      throw new Obstacle(
          UserReason.CLUSTER_INACTIVE,
          "the cluster has the users of its primary until it is promoted");
    }
    return leader;
  }

  private UsersApi at(NodeStatus member) {
    String address = seen.podOf(member.member().id()).flatMap(ObservedPod::address).orElseThrow();
    return (UsersApi) seen.workload().reach(nodes).at(address);
  }

  private <T> T require(Answer<T> answer) throws Obstacle {
    return switch (answer) {
      case Answer.Ok<T>(T value) -> value;
      case Answer.Unreachable<T>(String why) -> throw waiting(why);
      case Answer.Refused<T>(Problem problem) ->
          throw switch (problem.type()) {
            case Problem.FORBIDDEN, Problem.BAD_REQUEST, Problem.TOO_LARGE ->
                new Obstacle(UserReason.USER_REFUSED, problem.detail());
            default -> waiting(problem.detail());
          };
    };
  }

  private Obstacle waiting(String why) {
    return new Obstacle(
        UserReason.WAITING_FOR_CLUSTER,
        "waiting for the RaftCluster %s: %s".formatted(cluster.getMetadata().getName(), why));
  }

  private static UsersApi.Prefix prefix(PrefixSpec spec) {
    return new UsersApi.Prefix(
        spec.prefix(),
        spec.access() != PrefixSpec.Access.WRITE,
        spec.access() != PrefixSpec.Access.READ,
        spec.quota().keys(),
        Sizes.ofQuota(spec.quota().bytes()).orElse(0));
  }
}
