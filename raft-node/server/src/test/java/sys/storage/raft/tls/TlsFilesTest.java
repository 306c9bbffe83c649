package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.TlsFixture;
import sys.storage.raft.tls.TestAuthority.Issued;

/** The files of a node change while it runs. */
@Tag("long")
class TlsFilesTest {

  private final TlsFixture tls;
  private final Path directory;

  TlsFilesTest(@TempDir Path root) throws IOException {
    this.tls = new TlsFixture(root);
    this.directory = tls.directory("n0");
  }

  private SSLSocket connect(int port) throws IOException {
    var socket = (SSLSocket) tls.trust.getSocketFactory().createSocket(TlsFixture.HOST, port);
    socket.setSoTimeout(120_000);
    socket.startHandshake();
    return socket;
  }

  private X509Certificate shown(int port) throws IOException {
    try (SSLSocket socket = connect(port)) {
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }

  private static String ask(SSLSocket connection) throws IOException {
    connection
        .getOutputStream()
        .write("GET /health/live HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    byte[] start = connection.getInputStream().readNBytes("HTTP/1.1 200".length());
    while (connection.getInputStream().read() != '}') {
      // The rest of the answer.
    }
    return new String(start, StandardCharsets.US_ASCII);
  }

  @Test
  void aNewCertificateIsTakenUpAndNoConnectionIsLost() throws Exception {
    try (tls) {
      tls.give("n0", "required");
      tls.cluster.grow(1);
      int port = tls.cluster.node("n0").process().clientPort();
      try (SSLSocket before = connect(port)) {
        assertThat(ask(before)).endsWith("200");
        Issued fresh = tls.authority.issue(TlsFixture.HOST);

        tls.authority.write(directory, fresh, "required");

        await().atMost(PATIENCE).until(() -> shown(port).equals(fresh.certificate()));
        assertThat(ask(before)).endsWith("200");
      }
    }
  }

  /** The kubelet writes all files of a Secret anew, and then swaps the link that leads to them. */
  @Test
  void aSecretThatKubernetesSwapsIsTakenUp() throws Exception {
    try (tls) {
      tls.give("n0", "required");
      Path data = directory.resolve("..data");
      Files.createSymbolicLink(data, directory.resolve("..first"));
      tls.authority.write(
          directory.resolve("..first"), tls.authority.issue(TlsFixture.HOST), "required");
      for (String name :
          List.of(TlsFiles.CERTIFICATE, TlsFiles.KEY, TlsFiles.AUTHORITY, TlsFiles.MODE)) {
        Files.delete(directory.resolve(name));
        Files.createSymbolicLink(directory.resolve(name), Path.of("..data", name));
      }
      tls.cluster.grow(1);
      int port = tls.cluster.node("n0").process().clientPort();
      Issued fresh = tls.authority.issue(TlsFixture.HOST);
      tls.authority.write(directory.resolve("..second"), fresh, "required");

      Path swapped = directory.resolve("..data_tmp");
      Files.createSymbolicLink(swapped, directory.resolve("..second"));
      Files.move(swapped, data, StandardCopyOption.ATOMIC_MOVE);

      await().atMost(PATIENCE).until(() -> shown(port).equals(fresh.certificate()));
    }
  }

  @Test
  void filesThatCannotBeUsedChangeNothing() throws Exception {
    try (tls) {
      tls.give("n0", "required");
      tls.cluster.grow(1);
      int port = tls.cluster.node("n0").process().clientPort();
      X509Certificate first = shown(port);
      String pem = TestAuthority.pem(tls.authority.issue(TlsFixture.HOST).certificate());
      try (var log = new LogWatch()) {
        Path certificate = directory.resolve(TlsFiles.CERTIFICATE);
        Files.writeString(certificate, pem.substring(0, pem.length() / 2));
        awaitComplaint(log, "tls.crt contains no complete certificate");
        Files.writeString(certificate, pem);
        awaitComplaint(log, "tls.key does not match the first certificate in tls.crt");
        var old = tls.authority.issueUntil(Instant.now().minus(Duration.ofHours(1)), "x");
        tls.authority.write(directory, old, "required");
        awaitComplaint(log, "tls.crt expired at");
        Files.delete(directory.resolve(TlsFiles.KEY));
        awaitComplaint(log, "tls.key cannot be read");
        tls.authority.write(directory, tls.authority.issue(TlsFixture.HOST), "sometimes");
        awaitComplaint(log, "use 'both' or 'required'");
        var foreign = new TestAuthority("another").issue(TlsFixture.HOST);
        tls.authority.write(directory, foreign, "required");
        awaitComplaint(log, "tls.crt would be refused by the other members");

        assertThat(shown(port)).isEqualTo(first);
        log.assertQuiet();
      }
    }
  }

  @Test
  void refusedFilesAreTriedAgainAlthoughTheyHaveNotChanged() throws Exception {
    try (tls) {
      tls.give("n0", "required");
      tls.cluster.grow(1);
      int port = tls.cluster.node("n0").process().clientPort();
      // The authority's certificates are valid for two days, so this one starts in five seconds.
      Instant end = Instant.now().plus(Duration.ofDays(2)).plusSeconds(5);
      Issued early = tls.authority.issueUntil(end, TlsFixture.HOST);

      tls.authority.write(directory, early, "required");

      await().atMost(PATIENCE).until(() -> shown(port).equals(early.certificate()));
    }
  }

  private static void awaitComplaint(LogWatch log, String says) {
    await()
        .atMost(PATIENCE)
        .until(() ->
            log.messages().stream()
                .anyMatch(line ->
                    line.startsWith("the new TLS files were rejected: ") && line.contains(says)));
  }
}
