package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.backup.ApiErrors;
import sys.storage.raftcluster.operator.reason.UserReason;
import sys.storage.raftcluster.operator.report.SpecState;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;

/**
 * Brings one user and its Secret up to date. A step runs even if an earlier one has met an
 * obstacle: a missing password must not delay a revocation, nor a missing leader a new CA.
 *
 * <p>The Secret is created last, so a pod that needs it starts only once the login works.
 */
final class UserPass {
  private final KubernetesClient client;
  private final RaftUser user;
  private final UserStore store;
  private final UserSecret secret;
  private final UserCredentials credentials;
  private final List<Obstacle> obstacles = new ArrayList<>();

  /** What the status is derived from. The Secret's name is empty if the user has none. */
  record Result(SpecState state, String secretName, List<QuotaStatus> quotas) {}

  @FunctionalInterface
  private interface Step<T> {
    Optional<T> take() throws Obstacle;
  }

  UserPass(KubernetesClient client, RaftUser user, UserStore store) {
    this.client = client;
    this.user = user;
    this.store = store;
    this.secret = new UserSecret(user);
    this.credentials = new UserCredentials(client, user, store);
  }

  Result run(Instant now) {
    Optional<Secret> own = attempt(this::ownSecret);
    Optional<String> oldPassword =
        own.filter(_ -> credentials.usesPassword()).flatMap(UserCredentials::passwordIn);
    Optional<MemberKeyMaterial> oldCertificate = own.flatMap(MemberKeyMaterial::of);

    Optional<String> given = attempt(credentials::givenPassword);
    Optional<MemberKeyMaterial> certificate =
        attempt(() -> credentials.certificate(oldCertificate, now)).or(() -> oldCertificate);
    Optional<String> password = given.or(() -> oldPassword).or(this::newPassword);
    Optional<UsersApi.Declared> declared =
        attempt(
            () ->
                Optional.of(
                    store.declare(user, credentials.usesPassword() ? password : Optional.of(""))));

    Optional<Secret> written = Optional.empty();
    if (own.isPresent() || obstacles.isEmpty()) {
      Secret wanted =
          secret.build(store, declared.isPresent() ? password : oldPassword, certificate);
      written =
          attempt(
              () -> {
                OwnedObjects.keep(client, wanted, own);
                return Optional.of(wanted);
              });
    }
    return new Result(
        obstacles.isEmpty() ? ready(declared.orElseThrow()) : obstacles.getFirst().state(),
        own.isPresent() || written.isPresent() ? secret.name() : "",
        declared.map(UsersApi.Declared::quotas).orElse(List.of()));
  }

  private Optional<Secret> ownSecret() throws Obstacle {
    Optional<Secret> found = credentials.secret(secret.name());
    if (found.isPresent() && !secret.owns(found.get())) {
      throw new Obstacle(
          UserReason.SECRET_REFUSED,
          "the Secret %s exists and does not belong to this user: delete it, or choose another name"
              .formatted(secret.name()));
    }
    return found;
  }

  /** After an obstacle, the user may have a password that the operator just could not read. */
  private Optional<String> newPassword() {
    return credentials.usesPassword() && obstacles.isEmpty()
        ? Optional.of(UserCredentials.newPassword())
        : Optional.empty();
  }

  private SpecState ready(UsersApi.Declared declared) {
    return declared.authEnabled()
        ? new SpecState.InEffect(
            UserReason.LOGIN_WORKS, "the user can log in with the Secret " + secret.name())
        : new SpecState.InEffect(
            UserReason.NOT_ENFORCED,
            "authentication is off, so nothing is enforced except quotas, and any client can use any key: set spec.auth of the RaftCluster");
  }

  private <T> Optional<T> attempt(Step<T> step) {
    try {
      return step.take();
    } catch (Obstacle obstacle) {
      obstacles.add(obstacle);
    } catch (KubernetesClientException e) {
      obstacles.add(new Obstacle(UserReason.SECRET_REFUSED, ApiErrors.quote(e)));
    }
    return Optional.empty();
  }
}
