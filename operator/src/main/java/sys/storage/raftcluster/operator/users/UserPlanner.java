package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Secret;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.api.RaftUserSpec;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.SecretPassword;
import sys.storage.raftcluster.operator.pass.reason.UserReason;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.UserCertificates;

/**
 * Chooses a user's password and certificate, without any call. A part is decided even if another
 * has met an obstacle: a missing password must not delay a revocation, nor a missing leader a new
 * CA.
 */
record UserPlanner(ObservedUser seen) {

  /**
   * What the store and the user's Secret are to have.
   *
   * @param own the user's Secret, if it has one
   * @param password empty if the user has none, or if the operator cannot know it now
   * @param oldPassword the password that the Secret keeps unless the store accepts the new one
   * @param interimCertificate the certificate for as long as the store has not confirmed the user.
   *     It is no new login, because its name might belong to a user that was made by hand
   */
  record Plan(
      Optional<Secret> own,
      Optional<Password> password,
      Optional<Password> oldPassword,
      Optional<MemberKeyMaterial> certificate,
      Optional<MemberKeyMaterial> interimCertificate,
      List<Obstacle> obstacles) {}

  static boolean usesPassword(RaftUser user) {
    return user.getSpec().login() == RaftUserSpec.Login.PASSWORD;
  }

  /**
   * Decides.
   *
   * @param drawn a random password, in case the user needs a new one
   */
  Plan plan(String drawn, Instant now) {
    var obstacles = new ArrayList<Obstacle>();
    boolean usesPassword = usesPassword(seen.user());
    Optional<Secret> own = found(this::ownSecret, obstacles);
    Optional<Password> oldPassword = own.filter(_ -> usesPassword).flatMap(UserPlanner::passwordIn);
    Optional<Password> given =
        found(this::givenPassword, obstacles).map(it -> new Password(it, true));
    // If a Secret is unusable, the user may have a password that the operator just could not read.
    Optional<Password> fresh =
        Optional.of(new Password(drawn, false)).filter(_ -> usesPassword && obstacles.isEmpty());
    boolean generated = seen.user().getSpec().passwordSecret().name().isEmpty();
    Optional<Password> password =
        given.or(() -> oldPassword.filter(it -> !(generated && it.given()))).or(() -> fresh);

    Optional<MemberKeyMaterial> oldCertificate = own.flatMap(MemberKeyMaterial::of);
    Optional<MemberKeyMaterial> certificate =
        found(() -> certificate(oldCertificate, now), obstacles).or(() -> oldCertificate);
    boolean noNewLogin = usesPassword || oldCertificate.filter(this::isLoginHere).isPresent();
    return new Plan(
        own,
        password,
        oldPassword,
        certificate,
        noNewLogin ? certificate : oldCertificate,
        obstacles);
  }

  private boolean isLoginHere(MemberKeyMaterial certificate) {
    return certificate.certificate().getSubjectX500Principal().equals(subject())
        && seen.authority()
            .flatMap(UserCertificates::of)
            .filter(it -> it.hasSigned(certificate))
            .isPresent();
  }

  private static <T> Optional<T> found(Attempt<Optional<T>> part, List<Obstacle> obstacles) {
    return part.orAddTo(obstacles).flatMap(it -> it);
  }

  private Optional<Secret> ownSecret() throws Obstacle {
    var secret = new UserSecret(seen.user());
    Optional<Secret> found = seen.own().get();
    if (found.isPresent() && !secret.owns(found.get())) {
      throw new Obstacle(
          UserReason.SECRET_REFUSED,
          "the Secret %s exists and does not belong to this user: delete it, or choose another name"
              .formatted(secret.name()));
    }
    return found;
  }

  private Optional<String> givenPassword() throws Obstacle {
    PasswordSecret source = seen.user().getSpec().passwordSecret();
    if (source.name().isEmpty()) {
      return Optional.empty();
    }
    return switch (SecretPassword.read("spec.passwordSecret", source, seen.given().get())) {
      case LookupResult.Value<String>(String password) -> Optional.of(password);
      case LookupResult.Unreachable<String>(String why) ->
          throw new Obstacle(UserReason.PASSWORD_UNUSABLE, why);
    };
  }

  private static Optional<Password> passwordIn(Secret own) {
    return SecretPassword.read(
            "status.secretName",
            new PasswordSecret(own.getMetadata().getName(), Protection.PASSWORD),
            Optional.of(own))
        .asOptional()
        .map(text -> new Password(text, UserSecret.hasGivenPassword(own)));
  }

  /** Returns a certificate that all members accept, or empty if they ask for none. */
  private Optional<MemberKeyMaterial> certificate(Optional<MemberKeyMaterial> present, Instant now)
      throws Obstacle {
    boolean asked = Protection.of(seen.cluster()).tls().clientCertificates();
    if (!asked && !usesPassword(seen.user())) {
      throw new Obstacle(
          UserReason.CERTIFICATES_OFF,
          "the members ask for no certificate: set spec.tls.clientCertificates of the RaftCluster, or use login: password");
    }
    List<UsersApi.ClientTrust> members = seen.trust().get();
    if (!asked && members.stream().noneMatch(UsersApi.ClientTrust::required)) {
      return Optional.empty();
    }
    Optional<MemberKeyMaterial> certificate =
        seen.authority()
            .flatMap(UserCertificates::of)
            .flatMap(it -> it.certify(subject(), present, trustedByAll(members), now));
    if (certificate.isEmpty()) {
      throw new Obstacle(
          UserReason.WAITING_FOR_MEMBER_FILES,
          "not all members have loaded the settings for client certificates: see the RaftCluster's condition Encrypted");
    }
    return certificate;
  }

  /**
   * A common name is a login, so a user who must know a password gets a certificate without one.
   */
  private X500Principal subject() {
    return new X500Principal(
        (usesPassword(seen.user()) ? "OU=" : "CN=") + UserName.of(seen.user()).inStore());
  }

  private static List<X509Certificate> trustedByAll(List<UsersApi.ClientTrust> members) {
    var trusted = new ArrayList<>(trustedBy(members.getFirst()));
    members.forEach(member -> trusted.retainAll(trustedBy(member)));
    return trusted;
  }

  private static List<X509Certificate> trustedBy(UsersApi.ClientTrust member) {
    try {
      return member.required()
          ? Certificates.parse(TlsFiles.CLIENT_AUTHORITY, member.authorities())
          : List.of();
    } catch (UnusableFileException _) {
      return List.of(); // The member has no such file.
    }
  }
}
