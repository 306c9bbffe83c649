package sys.storage.raftcluster.operator.edits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.TrustedAuthorities;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raftcluster.api.PrefixSpec;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.api.RaftUserSpec;
import sys.storage.raftcluster.operator.model.HealthRules;
import sys.storage.raftcluster.operator.model.ToolVerdict;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Judges a RaftUser's status by what an application could do with its Secret. */
final class UserRules {
  private final KubernetesClient client;
  private final UserData data;
  private final Map<String, Boolean> logins = new HashMap<>();

  UserRules(KubernetesClient client, UserData data) {
    this.client = client;
    this.data = data;
  }

  static Optional<Condition> condition(RaftUser user, String type) {
    return user.getStatus().conditions().stream().filter(it -> it.getType().equals(type)).findAny();
  }

  static boolean has(RaftUser user, String type) {
    return user.getStatus().observedGeneration() == user.getMetadata().getGeneration()
        && condition(user, type).filter(it -> it.getStatus().equals("True")).isPresent();
  }

  static String reason(RaftUser user) {
    return condition(user, "Ready").map(Condition::getReason).orElse("");
  }

  /** Checks a status that the operator has just derived. */
  void check(RaftUser user, Instant now) {
    ToolVerdict waiting = has(user, "Stalled") ? ToolVerdict.FAILED : ToolVerdict.IN_PROGRESS;
    Map<String, Object> resource = new ObjectMapper().convertValue(user, new TypeReference<>() {});
    assertThat(HealthRules.USER.of(resource))
        .containsOnly(
            has(user, "Ready") || reason(user).equals("ClusterInactive")
                ? ToolVerdict.CURRENT
                : waiting);
    if (user.getMetadata().getName().equals(UserData.FOREIGN)) {
      assertThat(
              Optional.ofNullable(
                      client.secrets().inNamespace("default").withName("legacy-raft-user").get())
                  .flatMap(MemberKeyMaterial::of))
          .as("the certificate of a user that was made by hand")
          .isEmpty();
    }
    if (has(user, "Ready")) {
      assertThat(reason(user)).isEqualTo(data.accounts().enabled() ? "LoginWorks" : "NotEnforced");
      assertThat(canLogIn(user, now)).as("a ready user can log in").isTrue();
      checkRights(user);
    }
  }

  boolean canLogIn(RaftUser user, Instant now) {
    String name = user.getMetadata().getName();
    Secret secret = client.secrets().inNamespace("default").withName(name + "-raft-user").require();
    Optional<String> hash = data.accounts().passwordHash(name);
    Optional<String> password = SecretTexts.read(secret, "ETCDCTL_PASSWORD");
    Optional<String> subject =
        MemberKeyMaterial.of(secret)
            .filter(it -> isTrusted(it, now))
            .map(it -> it.certificate().getSubjectX500Principal().getName());
    if (user.getSpec().login() == RaftUserSpec.Login.CERTIFICATE) {
      return data.trust.required()
          && hash.isEmpty()
          && password.isEmpty()
          && subject.equals(Optional.of("CN=" + name));
    }
    return (!data.trust.required() || subject.filter(it -> !it.contains("CN=")).isPresent())
        && hash.isPresent()
        && password.isPresent()
        && logins.computeIfAbsent(
            hash.get() + password.get(), _ -> PasswordHashes.matches(hash.get(), password.get()));
  }

  private boolean isTrusted(MemberKeyMaterial files, Instant now) {
    assertThatThrownBy(
            () -> new TrustedAuthorities(files.authorities()).validUntil(files.chain(), now),
            "a user's certificate passes as a member's")
        .isInstanceOf(CertificateException.class);
    try {
      return new TrustedAuthorities(Certificates.parse("client-ca.crt", data.trust.authorities()))
          .validUntil(files.chain(), now)
          .isAfter(now);
    } catch (CertificateException | UnusableFileException _) {
      return false;
    }
  }

  private void checkRights(RaftUser user) {
    String name = user.getMetadata().getName();
    PrefixSpec prefix = user.getSpec().prefixes().getFirst();
    assertThat(data.state.quotas().limits())
        .filteredOn(it -> it.user().equals(name))
        .extracting(Quota::maxBytes)
        .containsExactly(new Quantity(prefix.quota().bytes()).getNumericalAmount().longValue());
    if (data.accounts().enabled()) {
      assertThat(may(name, PermissionChecker.Use.READ, name + "/k"))
          .isEqualTo(prefix.access() != PrefixSpec.Access.WRITE);
      assertThat(may(name, PermissionChecker.Use.WRITE, name + "/k"))
          .isEqualTo(prefix.access() != PrefixSpec.Access.READ);
      assertThat(PermissionChecker.Use.values()).noneMatch(use -> may(name, use, name + "0"));
    }
  }

  boolean may(String name, PermissionChecker.Use use, String key) {
    try {
      data.state
          .rights()
          .require(
              use, data.accounts().caller(name), ByteString.copyFromUtf8(key), ByteString.EMPTY);
      return true;
    } catch (EtcdFailure _) {
      return false;
    }
  }
}
