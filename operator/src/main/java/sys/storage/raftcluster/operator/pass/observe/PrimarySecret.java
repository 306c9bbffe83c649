package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PrimaryKind;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.settings.UserText;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.ReplicaOfSpec;
import sys.storage.raftcluster.operator.workload.Digest;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * Builds the {@link PrimaryAccess}, the primary's endpoints and credentials, from {@code
 * spec.replicaOf} and the Secret that it names.
 */
public final class PrimarySecret {

  private PrimarySecret() {}

  /**
   * Returns the access, or why there is none. The explanation never quotes the Secret.
   *
   * @param secret the Secret that the spec names, if it exists
   */
  public static LookupResult<PrimaryAccess> access(RaftCluster cluster, Optional<Secret> secret) {
    ReplicaOfSpec spec = cluster.getSpec().replicaOf();
    if (!spec.asked()) {
      return ObservedPrimary.NONE.access();
    }
    if (!spec.secretName().isEmpty() && secret.isEmpty()) {
      return unusable(spec, "does not exist: create it in the namespace of the RaftCluster");
    }
    Optional<String> defect = secret.flatMap(PrimarySecret::defect);
    if (defect.isPresent()) {
      return unusable(spec, defect.get());
    }
    try {
      return new LookupResult.Value<>(
          new PrimaryAccess(
              version(cluster, secret),
              spec.endpoints(),
              secret.flatMap(PrimarySecret::login),
              secret.flatMap(it -> text(it, "ca.crt")),
              secret.flatMap(it -> text(it, "tls.crt")),
              secret.flatMap(it -> text(it, "tls.key")),
              Optional.of(promotion(spec)),
              kind(spec)));
    } catch (IllegalArgumentException e) {
      // An invalid endpoint can get this far, because the CRD's validation is less strict about
      // IPv6 addresses than PrimaryAccess is.
      return new LookupResult.Unreachable<>(
          "each of spec.replicaOf.endpoints must have the form https://HOST:PORT or"
              + " http://HOST:PORT");
    }
  }

  /** The default is sent too, because a member of 0.6.0 takes an absent mode for automatic. */
  private static PromotionMode promotion(ReplicaOfSpec spec) {
    return switch (spec.promotion()) {
      case "automatic" -> PromotionMode.AUTOMATIC;
      case "forced" -> PromotionMode.FORCED;
      default -> PromotionMode.PLANNED;
    };
  }

  /** Returns empty for the default, so that the version of an unchanged access stays the same. */
  private static Optional<PrimaryKind> kind(ReplicaOfSpec spec) {
    return spec.namesEtcd() ? Optional.of(PrimaryKind.ETCD) : Optional.empty();
  }

  private static LookupResult<PrimaryAccess> unusable(ReplicaOfSpec spec, String defect) {
    return new LookupResult.Unreachable<>(
        "the Secret %s in spec.replicaOf %s".formatted(spec.secretName(), defect));
  }

  private static Optional<String> defect(Secret secret) {
    try {
      List.of("username", "password")
          .forEach(key ->
              SecretTexts.line(secret, key)
                  .ifPresent(text -> UserText.checked("has a %s that".formatted(key), text)));
    } catch (IllegalArgumentException e) {
      return Optional.ofNullable(e.getMessage());
    }
    Optional<String> user = SecretTexts.line(secret, "username");
    boolean certified = text(secret, "tls.crt").isPresent();
    if (user.isPresent() != SecretTexts.line(secret, "password").isPresent()) {
      return Optional.of("has only one of username and password: add the other");
    }
    if (user.filter(name -> name.contains(":")).isPresent()) {
      return Optional.of("has a username with a colon: use a name without one");
    }
    if (certified != text(secret, "tls.key").isPresent()) {
      return Optional.of("has only one of tls.crt and tls.key: add the other");
    }
    return user.isEmpty() && !certified && text(secret, "ca.crt").isEmpty()
        ? Optional.of(
            "has no credentials: add username and password, ca.crt, or tls.crt and tls.key")
        : Optional.empty();
  }

  private static Optional<Login> login(Secret secret) {
    return SecretTexts.line(secret, "username")
        .flatMap(user ->
            SecretTexts.line(secret, "password").map(password -> new Login(user, password)));
  }

  private static Optional<String> text(Secret secret, String key) {
    return SecretTexts.read(secret, key).filter(text -> !text.isBlank());
  }

  /**
   * Returns a digest by which the operator tells whether a member has stored the current access.
   * Members publish the digest, so it covers the Secret's UID and resource version instead of the
   * credentials. It also covers the cluster ID, because a stored access is bound to that ID and
   * must be stored again after a recovery has changed the ID.
   */
  private static String version(RaftCluster cluster, Optional<Secret> secret) {
    return Digest.of(
        String.join(
            " ",
            cluster.getStatus() == null ? "" : cluster.getStatus().clusterId(),
            String.join(",", cluster.getSpec().replicaOf().endpoints())
                + promotion(cluster.getSpec().replicaOf())
                + (cluster.getSpec().replicaOf().namesEtcd() ? " etcd" : ""),
            secret
                .map(Secret::getMetadata)
                .map(it -> it.getUid() + "/" + it.getResourceVersion())
                .orElse("")));
  }
}
