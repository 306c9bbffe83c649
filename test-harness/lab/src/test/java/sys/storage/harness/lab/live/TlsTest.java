package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import sys.storage.harness.lab.members.authority.UserAuthority;
import sys.storage.harness.patience.SpeedLimits;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.figures.Figure;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** TLS comes, changes and goes in running clusters, while clients write. */
@Tag("cluster")
@Tag("slow")
@Live
@Execution(ExecutionMode.CONCURRENT) // They wait for the kubelet most of the time.
class TlsTest {

  /** Three members restart, and a kubelet shows them changed files up to two minutes later. */
  private static final Duration CHANGE = Duration.ofMinutes(6);

  /** Members know another authority for four minutes before they need it, and twice as long. */
  private static final Duration CHANGE_OF_AUTHORITY = Duration.ofMinutes(12);

  /** Leaders hand over before they restart; a busy machine takes longer than the goal of 1 s. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  private static final String GIVEN = "own-certificate";

  @AutoClose private final SpeedLimits speed = new SpeedLimits();
  private final HttpClient plain = HttpClient.newHttpClient();

  @Test
  void aClusterSpeaksTlsFromOneMomentToAnotherAndLosesNothing(
      Laboratory laboratory, Clusters clusters) {
    TestCluster test = clusters.create("secret", 3, Definition.NO_TLS);
    long begin = test.nowNanos();
    try (FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(100);

      test.cluster().patch("{\"spec\":{\"tls\":{\"selfSigned\":true}}}");
      test.awaitThat("TLS alone", CHANGE, () -> test.reports("Encrypted", "TlsRequired"));
      test.awaitThat(
          "members refuse plain text",
          CHANGE,
          () -> everyMember(test, laboratory, address -> !takesPlainText(address)));
      test.awaitWrites(100);
      test.scale(5);
      test.scale(3);
      test.awaitWrites(100);

      test.cluster().patch("{\"spec\":{\"tls\":null}}");
      test.awaitThat(
          "plain text again",
          CHANGE,
          () ->
              test.atRest(3)
                  && everyMember(test, laboratory, this::takesPlainText)
                  && test.condition("Encrypted").isEmpty());
      test.awaitWrites(100);
    }
    assertHardlyNoticed("TLS on and off", test, begin);
  }

  /** Takes as long as all members need to know another authority, and to forget the former one. */
  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  @Tag("real")
  void certificatesAndTheirAuthorityAreReplacedWithoutARestart(
      Laboratory laboratory, Clusters clusters) {
    TestCluster test = clusters.create("renewed", 3, Definition.SELF_SIGNED);
    List<String> pods = uids(test);
    Set<Certificate> first = shown(test);
    long begin = test.nowNanos();
    try (FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(100);

      secret("renewed-raft-tls", laboratory).delete();
      test.awaitThat("another certificate", CHANGE, () -> isReplaced(first, test));
      Set<Certificate> second = shown(test);
      test.awaitWrites(100);

      secret("renewed-raft-authority", laboratory).delete();
      test.awaitThat(
          "a certificate of another authority",
          CHANGE_OF_AUTHORITY,
          () -> isReplaced(second, test) && knowOneAuthority(laboratory));
      test.awaitWrites(100);
    }
    assertThat(uids(test)).isEqualTo(pods);
    assertHardlyNoticed("certificate and authority replaced", test, begin);
  }

  /**
   * What a user may get wrong.
   *
   * @param reason of the condition
   * @param says a part of its message
   */
  private record Fault(String reason, String says, Map<String, String> files) {}

  private static List<Fault> faults(UserAuthority authority, String cluster) {
    Map<String, String> good = authority.sign(cluster, Instant.now());
    Map<String, String> foreign = new UserAuthority().sign(cluster, Instant.now());
    String certificate = good.getOrDefault("tls.crt", "");
    return List.of(
        new Fault(
            "CertificateExpired",
            "tls.crt expired at",
            authority.sign(cluster, Instant.now().minus(Duration.ofDays(100)))),
        new Fault(
            "CertificateOfForeignAuthority",
            "put its CA into ca.crt",
            with(good, "ca.crt", foreign.getOrDefault("ca.crt", ""))),
        new Fault(
            "CertificateNamesMissing",
            "not valid for %s-0.%1$s-peers.default.svc".formatted(cluster),
            authority.sign("another", Instant.now())),
        new Fault(
            "CertificateIncomplete",
            "tls.crt contains no complete certificate",
            with(good, "tls.crt", certificate.substring(0, certificate.length() / 2))),
        new Fault(
            "CertificateIncomplete",
            "tls.key does not match the first certificate",
            with(good, "tls.key", foreign.getOrDefault("tls.key", ""))));
  }

  private static Map<String, String> with(Map<String, String> files, String name, String text) {
    var changed = new HashMap<>(files);
    changed.put(name, text);
    return changed;
  }

  @Test
  void badFilesOfAUserAreNamedAndKeptFromTheMembers(Laboratory laboratory, Clusters clusters) {
    var authority = new UserAuthority();
    clusters.afterwards(secret(GIVEN, laboratory)::delete);
    give(authority.sign("given", Instant.now()), laboratory);
    TestCluster test = clusters.create("given", 3, "{secretName: %s}".formatted(GIVEN));
    Set<Certificate> first = shown(test);
    Map<String, String> mounted = secret("given-raft-tls", laboratory).get().getData();
    long begin = test.nowNanos();
    try (FollowingLoad _ = test.startLoad()) {
      for (Fault fault : faults(authority, "given")) {
        give(fault.files(), laboratory);
        test.awaitThat(fault.reason(), () -> isNamed(fault, test.condition("Encrypted")));
        assertThat(secret("given-raft-tls", laboratory).get().getData().equals(mounted))
            .as("members have the files that they had")
            .isTrue();
        test.awaitWrites(50);
      }
      test.kill(test.members().subList(0, 1));
      test.awaitWrites(50);
      test.awaitThat("the member is back", () -> allShow(first, test));

      give(authority.sign("given", Instant.now()), laboratory);
      test.awaitThat(
          "good files are taken", CHANGE, () -> test.reports("Encrypted", "TlsRequired"));
      test.awaitThat("members show them", CHANGE, () -> isReplaced(first, test));
    }
    assertHardlyNoticed("bad certificates", test, begin);
  }

  /** Members still speak TLS. */
  private static boolean isNamed(Fault fault, Optional<Condition> encrypted) {
    return encrypted
        .filter(it -> it.getStatus().equals("True"))
        .filter(it -> it.getReason().equals(fault.reason()))
        .filter(it -> it.getMessage().contains(fault.says()))
        .isPresent();
  }

  private void assertHardlyNoticed(String what, TestCluster test, long beginNanos) {
    var window = new Window(beginNanos, test.nowNanos());
    test.assertNothingLost();
    Duration pause = Duration.ofNanos(test.pauses().longestNanos(window));
    Progress.show(Figure.atMostSeconds("longest write pause, " + what, pause.toMillis() / 1e3, 1));
    speed.require("the longest write pause", pause, LONGEST_PAUSE);
  }

  /** A member whose pod has just been made has no address yet: nothing holds for it. */
  private static boolean everyMember(
      TestCluster test, Laboratory laboratory, Predicate<URI> holds) {
    return test.members().stream()
        .map(member -> laboratory.reach().reach(member.pod(), NodeReach.API_PORT))
        .allMatch(address -> address.filter(holds).isPresent());
  }

  /** Does not use a health path, because members always answer those in plain text. */
  private boolean takesPlainText(URI member) {
    String address = member.toString().replaceFirst("^https:", "http:");
    var request =
        HttpRequest.newBuilder(URI.create(address).resolve("/status"))
            .timeout(Duration.ofSeconds(3))
            .build();
    try {
      return plain.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  // ---- Certificates and Secrets ----------------------------------------------------------------

  /** What the members show to clients: one certificate for all, once they have seen the same. */
  private static Set<Certificate> shown(TestCluster test) {
    var shown = new HashSet<Certificate>();
    for (URI member : test.apiAddresses()) {
      try (var socket =
          (SSLSocket)
              test.tls().getSocketFactory().createSocket(member.getHost(), member.getPort())) {
        shown.add(socket.getSession().getPeerCertificates()[0]);
      } catch (IOException e) {
        throw new UncheckedIOException(member + " shows no certificate", e);
      }
    }
    return shown;
  }

  private static boolean isReplaced(Set<Certificate> former, TestCluster test) {
    try {
      Set<Certificate> now = shown(test);
      return now.size() == 1 && !now.equals(former);
    } catch (UncheckedIOException e) {
      return false; // While the Secret is away there is nothing to trust a member by.
    }
  }

  /** Whether three members serve, and each of them with this certificate. */
  private static boolean allShow(Set<Certificate> certificates, TestCluster test) {
    try {
      return test.apiAddresses().size() == 3 && shown(test).equals(certificates);
    } catch (UncheckedIOException e) {
      return false; // One of them is still starting.
    }
  }

  private static void give(Map<String, String> files, Laboratory laboratory) {
    laboratory
        .kubernetes()
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(GIVEN)
                .withNamespace("default")
                .endMetadata()
                .withStringData(files)
                .build())
        .forceConflicts()
        .serverSideApply();
  }

  private static Resource<Secret> secret(String name, Laboratory laboratory) {
    return laboratory.kubernetes().secrets().inNamespace("default").withName(name);
  }

  /** Whether the files of the members name the new authority alone. */
  private static boolean knowOneAuthority(Laboratory laboratory) {
    String pem =
        SecretTexts.read(secret("renewed-raft-tls", laboratory).require(), TlsFiles.AUTHORITY)
            .orElseThrow();
    return pem.split("BEGIN CERTIFICATE", -1).length == 2;
  }

  private static List<String> uids(TestCluster test) {
    return test.cluster().pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
  }
}
