package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.EtcdFlags;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.tls.CertificateDirectories.Defect;
import sys.storage.raft.tls.CertificateDirectories.Usable;

/** A member loads each generated directory, or names the file that it refuses. */
@Tag("long")
class CertificateDirectoriesTest {

  private final CertificateDirectories directories = new CertificateDirectories(TestSeed.VALUE);
  private final Path directory;

  CertificateDirectoriesTest(@TempDir Path directory) throws Exception {
    this.directory = directory;
  }

  private LoadedTlsConfig load(Map<String, String> files) throws IOException {
    directories.write(directory, files);
    return LoadedTlsConfig.of(TlsDirectory.read(directory), InstantSource.system());
  }

  @Test
  void untidyFilesGiveAChainThatAClientWithOnlyTheRootAccepts() throws Exception {
    Path root = Files.writeString(directory.resolve("root.pem"), directories.root());
    var client = (X509TrustManager) Authorities.trustManagers(root)[0];
    for (int i = 0; i < 60; i++) {
      Usable usable = directories.usable();
      List<X509Certificate> chain = MemberCredentials.check(usable.files(), Instant.now()).chain();
      assertThat(chain).startsWith(usable.certificate());
      client.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
    }
  }

  @Test
  void untidyFilesWithACrossSignedIssuerGiveTheChainToTheTrustedRoot() throws Exception {
    assertThat(MemberCredentials.check(directories.crossSigned(), Instant.now()).chain())
        .extracting(it -> it.getIssuerX500Principal().getName())
        .containsExactly("CN=lower", "CN=upper", "CN=root");
  }

  @Test
  void eachDefectIsReportedWithItsFileAndReason() throws Exception {
    for (Defect defect : Defect.values()) {
      Map<String, String> files = directories.with(defect);
      assertThatThrownBy(() -> load(files), "%s", defect)
          .hasMessageStartingWith(directory.resolve(defect.file) + " ")
          .hasMessageNotContaining("BEGIN")
          .isInstanceOfSatisfying(
              UnusableFileException.class,
              e ->
                  assertThat(e.reason().name())
                      .as("%s: %s", defect, e)
                      .isEqualToIgnoringCase(defect.reason));
    }
  }

  @Test
  void damagedFilesAreLoadedOrRefusedInOneLine() throws Exception {
    var refusals = new ArrayList<String>();
    for (int i = 0; i < 100; i++) {
      try {
        var _ = load(directories.damaged());
      } catch (UnusableFileException e) {
        refusals.add(e.getMessage());
      }
    }
    assertThat(refusals)
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it).startsWith(directory.toString()).hasLineCount(1));
  }

  @Test
  void aDeviceIsNotRead() throws Exception {
    Files.createSymbolicLink(directory.resolve(TlsFiles.CERTIFICATE), Path.of("/dev/zero"));
    assertThatThrownBy(() -> TlsDirectory.read(directory)).hasMessageContaining("regular file");
  }

  @Test
  @Tag("etcd")
  void etcdServesEachUsableDirectoryToo() throws Exception {
    Path root = Files.writeString(directory.resolve("root.pem"), directories.root());
    for (int i = 0; i < 30; i++) {
      Usable usable = directories.usable();
      directories.write(directory, usable.files());
      int port = FreePorts.next();
      String url = "https://%s:%d".formatted(CertificateDirectories.HOST, port);
      var flags = new ArrayList<>(EtcdFlags.clientTls(directory));
      flags.addAll(List.of("--heartbeat-interval=10", "--election-timeout=100"));
      try (var _ = RealEtcd.start(directory, url, flags)) {
        await("etcd serves " + usable.files())
            .atMost(TestCluster.PATIENCE)
            .ignoreExceptionsInstanceOf(IOException.class)
            .until(() -> CertificateRenewalTest.served(root, port).equals(usable.certificate()));
      }
    }
  }
}
