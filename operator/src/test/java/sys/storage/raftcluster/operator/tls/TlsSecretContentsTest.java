package sys.storage.raftcluster.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.tls.Pki.NOW;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** What the Secrets for TLS hold over the years. */
class TlsSecretContentsTest {

  private static final RaftCluster SELF_SIGNED = Pki.cluster("{\"selfSigned\":true}");
  private static final RaftCluster GIVEN = Pki.cluster("{\"secretName\":\"certificate\"}");
  private static final RaftCluster PLAIN = Pki.cluster("null");

  private TlsObjects objects = TlsObjects.NONE;

  /** What the operator does until nothing is left to do. */
  private MemberKeyMaterial settle(RaftCluster cluster, Instant now) {
    for (int write = 0; write < 3; write++) {
      for (TlsSecret secret : TlsSecret.values()) {
        var certificates = new TlsSecretContents(cluster, objects, now);
        if (certificates.difference(secret, TlsStage.REQUIRED).isPresent()) {
          put(secret, certificates.wanted(secret, TlsStage.REQUIRED));
        }
      }
    }
    var settled = new TlsSecretContents(cluster, objects, now);
    for (TlsSecret secret : TlsSecret.values()) {
      assertThat(settled.difference(secret, TlsStage.REQUIRED)).isEmpty();
    }
    return settled.shown().orElseThrow();
  }

  private void put(TlsSecret which, Optional<Secret> secret) {
    objects =
        new TlsObjects(
            which == TlsSecret.AUTHORITY ? secret : objects.authority(),
            which == TlsSecret.USER_AUTHORITY ? secret : objects.userAuthority(),
            which == TlsSecret.MEMBERS ? secret : objects.members(),
            objects.given(),
            List.of());
  }

  private void give(MemberKeyMaterial files) {
    objects =
        new TlsObjects(
            objects.authority(),
            objects.userAuthority(),
            objects.members(),
            Optional.of(Pki.secret(files.texts())),
            List.of());
  }

  private static boolean isTrusted(X509Certificate certificate, MemberKeyMaterial by) {
    return by.authorities().stream()
        .anyMatch(it -> it.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()));
  }

  @Test
  void theOperatorSignsForAllMembersAndClients() {
    MemberKeyMaterial files = settle(SELF_SIGNED, NOW);
    assertThat(MemberHostNames.of(SELF_SIGNED).needed(9))
        .contains("demo-8.demo-peers.default.svc", "demo-client.default.svc")
        .allMatch(host -> CertificateNames.cover(files.certificate(), host));
    assertThat(CertificateNames.of(files.certificate()))
        .contains("demo-read", "demo-read.default.svc");
    assertThat(files.notAfter()).isEqualTo(NOW.plus(Duration.ofDays(90)));
    assertThat(files.authorities().getFirst().getNotAfter().toInstant())
        .isEqualTo(NOW.plus(Duration.ofDays(3650)));
    Secret mounted = objects.members().orElseThrow();
    assertThat(mounted.getData()).doesNotContainKey(CertificateAuthority.KEY);
    assertThat(SecretTexts.read(mounted, "mode")).hasValue("required");
    // The files pass what the operator asks of those of others.
    give(files);
    assertThat(new TlsSecretContents(GIVEN, objects, NOW).refusal()).isEmpty();
  }

  @Test
  void aCertificateIsRenewedAtTwoThirdsOfItsLifetime() {
    MemberKeyMaterial first = settle(SELF_SIGNED, NOW);
    assertThat(settle(SELF_SIGNED, NOW.plus(Duration.ofDays(59))).chain()).isEqualTo(first.chain());
    MemberKeyMaterial second = settle(SELF_SIGNED, NOW.plus(Duration.ofDays(60)));
    assertThat(second.chain()).isNotEqualTo(first.chain());
    assertThat(second.authorities()).isEqualTo(first.authorities());
  }

  @Test
  void membersKnowAnotherAuthorityBeforeOneOfThemNeedsIt() {
    MemberKeyMaterial first = settle(SELF_SIGNED, NOW);
    put(TlsSecret.AUTHORITY, Optional.empty()); // By hand, for a new one.

    MemberKeyMaterial introduced = settle(SELF_SIGNED, NOW.plusSeconds(1));
    assertThat(introduced.chain()).isEqualTo(first.chain());
    assertThat(introduced.authorities()).hasSize(2);

    MemberKeyMaterial changed =
        settle(SELF_SIGNED, NOW.plusSeconds(1).plus(CertificateRotation.SPREAD));
    assertThat(changed.chain()).isNotEqualTo(first.chain());
    assertThat(isTrusted(changed.certificate(), introduced)).isTrue();
    assertThat(isTrusted(first.certificate(), changed)).isTrue();

    MemberKeyMaterial last =
        settle(
            SELF_SIGNED,
            NOW.plusSeconds(1).plus(CertificateRotation.SPREAD).plus(CertificateRotation.SPREAD));
    assertThat(last.chain()).isEqualTo(changed.chain());
    assertThat(last.authorities()).hasSize(1).doesNotContainAnyElementsOf(first.authorities());
  }

  @Test
  void anAuthorityThatEndsSoonerThanWhatItSignsIsReplaced() {
    settle(SELF_SIGNED, NOW);
    Secret first = objects.authority().orElseThrow();
    settle(SELF_SIGNED, NOW.plus(Duration.ofDays(3559)));
    assertThat(objects.authority()).hasValue(first);
    settle(SELF_SIGNED, NOW.plus(Duration.ofDays(3561)));
    assertThat(objects.authority().orElseThrow().getData()).isNotEqualTo(first.getData());
  }

  @Test
  void filesOfAUserAreTakenOverAndBadOnesAreKeptBack() {
    CertificateAuthority authority = CertificateAuthority.draw("company", NOW);
    give(authority.sign("demo", Pki.NAMES, NOW));
    MemberKeyMaterial first = settle(GIVEN, NOW);

    give(authority.sign("demo", List.of("elsewhere"), NOW));
    assertThat(settle(GIVEN, NOW).chain()).isEqualTo(first.chain());
    assertThat(new TlsSecretContents(GIVEN, objects, NOW).refusal())
        .map(CertificateRefusal::reason)
        .hasValue(TlsReason.CERTIFICATE_NAMES_MISSING);

    MemberKeyMaterial second = authority.sign("demo", Pki.NAMES, NOW);
    give(second);
    assertThat(settle(GIVEN, NOW).chain()).isEqualTo(second.chain());
  }

  @Test
  void withoutAnyFilesThereIsNothingToWrite() {
    var certificates = new TlsSecretContents(GIVEN, TlsObjects.NONE, NOW);
    assertThat(certificates.areAvailable()).isFalse();
    assertThat(certificates.wanted(TlsSecret.MEMBERS, TlsStage.BOTH)).isEmpty();
    assertThat(certificates.refusal())
        .map(CertificateRefusal::reason)
        .hasValue(TlsReason.CERTIFICATE_NOT_FOUND);
  }

  @Test
  void anAlteredSecretIsRepairedAndNeverQuoted() {
    MemberKeyMaterial files = settle(SELF_SIGNED, NOW);
    Secret whole = objects.members().orElseThrow();
    put(
        TlsSecret.MEMBERS,
        Optional.of(
            new SecretBuilder(whole).addToData("tls.key", SecretTexts.encode("spoiled")).build()));
    assertThat(
            new TlsSecretContents(SELF_SIGNED, objects, NOW)
                .difference(TlsSecret.MEMBERS, TlsStage.REQUIRED))
        .hasValueSatisfying(text -> assertThat(text).doesNotContain("spoiled", "BEGIN"));
    assertThat(settle(SELF_SIGNED, NOW).authorities()).isEqualTo(files.authorities());
  }

  @Test
  void aClusterThatLeavesTlsKeepsWhatItHasUntilTheEnd() {
    MemberKeyMaterial files = settle(SELF_SIGNED, NOW);
    assertThat(settle(PLAIN, NOW).chain()).isEqualTo(files.chain());
    var certificates = new TlsSecretContents(PLAIN, objects, NOW);
    assertThat(certificates.wanted(TlsSecret.MEMBERS, TlsStage.OFF)).isEmpty();
    assertThat(certificates.difference(TlsSecret.AUTHORITY, TlsStage.OFF)).isPresent();
  }

  @Test
  void noKeyIsInATextForPeople() {
    MemberKeyMaterial files = settle(SELF_SIGNED, NOW);
    assertThat(files + " " + objects + " " + new CertificateRotation(files, Optional.empty()))
        .doesNotContain("PrivateKey", "PRIVATE", "tls.key");
  }

  @Test
  void aClientAuthorityIsAddedAndRemovedAtOnce() {
    MemberKeyMaterial files = Pki.files(NOW, Pki.NAMES.toArray(String[]::new));
    List<X509Certificate> clients = Pki.files(NOW, "client").authorities();
    for (List<X509Certificate> wanted :
        List.<List<X509Certificate>>of(List.of(), clients, List.of())) {
      give(files.trustingClientsOf(wanted));
      MemberKeyMaterial mounted = settle(GIVEN, NOW);
      assertThat(mounted.clientAuthorities()).isEqualTo(wanted);
      assertThat(mounted.authorities()).isEqualTo(files.authorities());
    }
  }

  @Test
  void membersAcceptEachStepWhileTheirFormerAuthorityBecomesThatOfClients() throws Exception {
    MemberKeyMaterial shared = settle(SELF_SIGNED, NOW);
    give(Pki.files(NOW, Pki.NAMES.toArray(String[]::new)).trustingClientsOf(shared.authorities()));
    MemberKeyMaterial mounted = shared;
    for (int step = 0; step < 3; step++) {
      Instant now = NOW.plus(CertificateRotation.SPREAD.multipliedBy(step));
      mounted = settle(GIVEN, now);
      MemberCredentials loaded = MemberCredentials.check(mounted.texts(), now);
      assertThat(List.of(loaded.authorities(), loaded.clientAuthorities()))
          .anyMatch(it -> it.containsAll(shared.authorities()));
    }
    assertThat(mounted.clientAuthorities()).isEqualTo(shared.authorities());
  }

  @Test
  void theDataKeepsItsAuthorityForTheNextCluster() {
    MemberKeyMaterial first = settle(SELF_SIGNED, NOW);
    assertThat(objects.authority().orElseThrow().getMetadata().getOwnerReferences()).isEmpty();

    put(TlsSecret.MEMBERS, Optional.empty());
    assertThat(Ownership.isForeign(SELF_SIGNED, objects.authority().orElseThrow())).isFalse();
    assertThat(settle(SELF_SIGNED, NOW).authorities()).isEqualTo(first.authorities());
  }
}
