package sys.storage.raftcluster.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.tls.Pki.NOW;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;
import sys.storage.raftcluster.operator.workload.Names;

/** Which files of a user the members get, and what the user is told about the others. */
class UserCertificateValidatorTest {

  private static final List<String> HOSTS =
      new MemberHostNames(new Names("demo"), "default").needed(3);
  private static final MemberKeyMaterial GOOD = Pki.files(NOW, Pki.NAMES.toArray(String[]::new));

  private static UserCertificateVerdict inspect(Optional<Secret> secret) {
    return UserCertificateValidator.inspect("certificate", secret, HOSTS, NOW);
  }

  @Test
  void wholeFilesAreTaken() {
    assertThat(inspect(Optional.of(Pki.secret(GOOD.texts()))))
        .isInstanceOfSatisfying(
            UserCertificateVerdict.Good.class,
            good -> assertThat(good.files().chain()).isEqualTo(GOOD.chain()));
  }

  /** Members of earlier releases exit if a chain is not in order. */
  @Test
  void anUntidyChainReachesTheMembersInOrder() {
    String expired = Pem.of(Pki.files(NOW.minus(Duration.ofDays(91)), "other").chain());
    String own = Pem.of(GOOD.chain());
    String authority = Pem.of(GOOD.authorities());
    String untidy = "subject=Müller\n" + own + expired + authority + own + authority;

    assertThat(inspect(Optional.of(Pki.secret(with(GOOD, "tls.crt", untidy)))))
        .isInstanceOfSatisfying(
            UserCertificateVerdict.Good.class,
            good -> assertThat(good.files().texts()).containsEntry("tls.crt", own + authority));
  }

  @Test
  void filesThatHavePassedAreRefusedOnceTheyExpire() {
    Optional<Secret> secret = Optional.of(Pki.secret(GOOD.texts()));
    assertThat(inspect(secret)).isInstanceOf(UserCertificateVerdict.Good.class);
    assertThat(UserCertificateValidator.inspect("certificate", secret, HOSTS, GOOD.notAfter()))
        .isInstanceOf(UserCertificateVerdict.Refused.class);
  }

  /** The last column is a part of the sentence that only this cause has. */
  static Stream<Arguments> faults() {
    MemberKeyMaterial other = Pki.files(NOW, Pki.NAMES.toArray(String[]::new));
    MemberKeyMaterial old =
        Pki.files(NOW.minus(Duration.ofDays(91)), Pki.NAMES.toArray(String[]::new));
    MemberKeyMaterial early =
        Pki.files(NOW.plus(Duration.ofDays(1)), Pki.NAMES.toArray(String[]::new));
    MemberKeyMaterial narrow =
        Pki.files(NOW, "demo-0.demo-peers.default.svc", "demo-client.default.svc");
    return Stream.of(
        Arguments.of(
            TlsReason.CERTIFICATE_INCOMPLETE,
            with(GOOD, "client-ca.crt", "nonsense"),
            "client-ca.crt contains"),
        Arguments.of(
            TlsReason.CERTIFICATE_INCOMPLETE,
            with(GOOD, "client-ca.crt", Pem.of(GOOD.authorities())),
            "could act as members"),
        Arguments.of(TlsReason.CERTIFICATE_INCOMPLETE, with(GOOD, "tls.key", ""), "lacks tls.key"),
        Arguments.of(TlsReason.CERTIFICATE_INCOMPLETE, with(GOOD, "ca.crt", ""), "lacks ca.crt"),
        Arguments.of(TlsReason.CERTIFICATE_INCOMPLETE, with(GOOD, "tls.crt", "nonsense"), "PEM"),
        Arguments.of(TlsReason.CERTIFICATE_INCOMPLETE, with(GOOD, "tls.key", "nonsense"), "PEM"),
        Arguments.of(
            TlsReason.CERTIFICATE_INCOMPLETE,
            with(GOOD, "tls.key", other.texts().getOrDefault("tls.key", "")),
            "update tls.crt and tls.key together"),
        Arguments.of(
            TlsReason.CERTIFICATE_EXPIRED,
            old.texts(),
            "tls.crt expired at 2026-02-28T10:00:00Z: renew it"),
        Arguments.of(
            TlsReason.CERTIFICATE_NOT_YET_VALID,
            early.texts(),
            "not valid before 2026-03-02T09:00:00Z"),
        Arguments.of(
            TlsReason.CERTIFICATE_OF_FOREIGN_AUTHORITY,
            with(GOOD, "ca.crt", other.texts().getOrDefault("ca.crt", "")),
            "put its CA into ca.crt"),
        Arguments.of(
            TlsReason.CERTIFICATE_NAMES_MISSING,
            narrow.texts(),
            "not valid for demo-1.demo-peers.default.svc, demo-2.demo-peers.default.svc: issue"));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aFaultIsNamedWithTheNextStep(Reason reason, Map<String, String> texts, String part) {
    assertThat(inspect(Optional.of(Pki.secret(texts))))
        .isInstanceOfSatisfying(
            UserCertificateVerdict.Refused.class,
            refused -> {
              assertThat(refused.why().reason()).isEqualTo(reason);
              assertThat(refused.why().text())
                  .startsWith("Secret certificate ")
                  .contains(part)
                  .doesNotContain("BEGIN");
            });
  }

  @Test
  void aSecretThatIsMissingIsNamed() {
    assertThat(inspect(Optional.empty()))
        .isInstanceOfSatisfying(
            UserCertificateVerdict.Refused.class,
            refused ->
                assertThat(refused.why().reason()).isEqualTo(TlsReason.CERTIFICATE_NOT_FOUND));
  }

  private static Map<String, String> with(MemberKeyMaterial files, String name, String text) {
    var texts = new HashMap<>(files.texts());
    texts.put(name, text);
    return texts;
  }
}
