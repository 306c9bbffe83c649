package sys.storage.raftcluster.operator.users;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sys.storage.raftcluster.api.PrefixSpec;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.pass.reason.UserReason;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.workload.Digest;

/**
 * A RaftUser that may be a user of its cluster. Nothing else can be declared to the store.
 *
 * @param grant present for a guest
 */
record AdmittedUser(RaftUser user, Optional<Grant> grant) {

  /** All accounts of a cluster share 8 MiB, which one namespace must not fill. */
  private static final int MOST_GUESTS = 50;

  private static final Comparator<RaftUser> OLDEST_FIRST =
      Comparator.<RaftUser, String>comparing(it -> it.getMetadata().getCreationTimestamp())
          .thenComparing(it -> it.getMetadata().getName());

  static AdmittedUser of(RaftUser user, Grants grants, Cached<RaftUser> users) throws Obstacle {
    UserName name = UserName.of(user);
    if (!name.isGuest()) {
      return new AdmittedUser(user, Optional.empty());
    }
    Grant grant = grants.of(name.namespace()).orElseThrow(() -> notGranted(user));
    if (!grants.areEnforced()) {
      throw new Obstacle(
          UserReason.LOGINS_OFF,
          "the RaftCluster %s requires no login, so it admits no user from another namespace: ask its owner to close it"
              .formatted(ClusterName.of(user)));
    }
    if (isSurplus(user, users)) {
      throw new Obstacle(
          UserReason.TOO_MANY_USERS,
          "this namespace has %d older users of the cluster: delete one".formatted(MOST_GUESTS));
    }
    return new AdmittedUser(user, Optional.of(grant));
  }

  /** A cluster without a grant and one that does not exist get the same answer. */
  static Obstacle notGranted(RaftUser user) {
    return new Obstacle(
        UserReason.NOT_GRANTED,
        "no RaftCluster %s admits this namespace: check the name, or ask its owner for an entry in spec.grants"
            .formatted(ClusterName.of(user)));
  }

  private static boolean isSurplus(RaftUser user, Cached<RaftUser> users) {
    return users
            .ofCluster(user.getMetadata().getNamespace(), RaftUserReconciler.clusterOf(user))
            .filter(other -> OLDEST_FIRST.compare(other, user) < 0)
            .limit(MOST_GUESTS)
            .count()
        == MOST_GUESTS;
  }

  String name() {
    return UserName.of(user).inStore();
  }

  List<PrefixSpec> prefixes() {
    List<PrefixSpec> asked = user.getSpec().prefixes();
    return grant.map(it -> it.allowed(asked)).orElse(asked);
  }

  /** Ends the user's owner in the store. It shows whether a guest still has its present grant. */
  String mark() {
    return user.getMetadata().getUid()
        + grant.map(it -> "/" + Digest.of(it + " " + prefixes())).orElse("");
  }

  Optional<Obstacle> outsideGrant() {
    return grant.flatMap(granted ->
        user.getSpec().prefixes().stream()
            .filter(it -> !granted.covers(it))
            .findFirst()
            .map(it ->
                new Obstacle(
                    UserReason.OUTSIDE_GRANT,
                    "the prefix '%s' lies outside the grant: this namespace may use %s"
                        .formatted(it.prefix(), granted.describe()))));
  }
}
