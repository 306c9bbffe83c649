package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.api.RaftUserSpec;
import sys.storage.raftcluster.operator.observe.ClientEndpoint;
import sys.storage.raftcluster.operator.observe.LookupResult;
import sys.storage.raftcluster.operator.observe.SecretPassword;
import sys.storage.raftcluster.operator.reason.UserReason;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.UserCertificates;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.Ownership;

/** Chooses a user's password and certificate. */
record UserCredentials(KubernetesClient client, RaftUser user, UserStore store) {
  private static final int PASSWORD_BYTES = 24;
  private static final SecureRandom RANDOM = new SecureRandom();

  boolean usesPassword() {
    return user.getSpec().login() == RaftUserSpec.Login.PASSWORD;
  }

  /** Returns the password from {@code spec.passwordSecret}, if that field is set. */
  Optional<String> givenPassword() throws Obstacle {
    PasswordSecret source = user.getSpec().passwordSecret();
    if (source.name().isEmpty()) {
      return Optional.empty();
    }
    return switch (SecretPassword.read("spec.passwordSecret", source, secret(source.name()))) {
      case LookupResult.Value<String>(String password) -> Optional.of(password);
      case LookupResult.Unreachable<String>(String why) ->
          throw new Obstacle(UserReason.PASSWORD_UNUSABLE, why);
    };
  }

  static Optional<String> passwordIn(Secret own) {
    return SecretPassword.read(
            "status.secretName",
            new PasswordSecret(own.getMetadata().getName(), UserSecret.PASSWORD),
            Optional.of(own))
        .asOptional();
  }

  static String newPassword() {
    byte[] bytes = new byte[PASSWORD_BYTES];
    RANDOM.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Returns a certificate that all members accept, or empty if they ask for none. */
  Optional<MemberKeyMaterial> certificate(Optional<MemberKeyMaterial> present, Instant now)
      throws Obstacle {
    boolean asked = store.cluster().getSpec().tls().clientCertificates();
    if (!asked && !usesPassword()) {
      throw new Obstacle(
          UserReason.CERTIFICATES_OFF,
          "the members ask for no certificate: set spec.tls.clientCertificates of the RaftCluster, or use login: password");
    }
    boolean tls = ClientEndpoint.usesTls(store.seen());
    List<UsersApi.ClientTrust> members =
        tls ? store.clientTrust() : List.of(UsersApi.ClientTrust.NONE);
    if (!asked && members.stream().noneMatch(UsersApi.ClientTrust::required)) {
      return Optional.empty();
    }
    Optional<MemberKeyMaterial> certificate =
        secret(new Names(user.getSpec().cluster()).userAuthoritySecret())
            .filter(it -> !Ownership.isForeign(store.cluster(), it))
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
    return new X500Principal((usesPassword() ? "OU=" : "CN=") + user.getMetadata().getName());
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

  Optional<Secret> secret(String name) {
    return Optional.ofNullable(
        client.secrets().inNamespace(user.getMetadata().getNamespace()).withName(name).get());
  }
}
