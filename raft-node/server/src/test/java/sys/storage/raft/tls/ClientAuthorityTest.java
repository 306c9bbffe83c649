package sys.storage.raft.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.server.testing.TlsFixture.HOST;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TlsFixture;

/** A CA in {@code client-ca.crt} certifies clients, and never members. */
class ClientAuthorityTest {

  private final TestAuthority clients = new TestAuthority("clients");
  private final Path root;
  private final TlsFixture tls;

  ClientAuthorityTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.tls = new TlsFixture(root);
    tls.give("n0", "required");
    Files.copy(clients.file(root), tls.directory("n0").resolve(TlsFiles.CLIENT_AUTHORITY));
    Files.writeString(tls.directory("n0").resolve(TlsFiles.CLIENT_CERTIFICATES), TlsFiles.REQUIRED);
  }

  /** All ports get the same name, so the client offers each one its session from the last port. */
  private static String statusLine(SSLContext client, String protocol, int port)
      throws IOException {
    try (var socket =
        (SSLSocket)
            client
                .getSocketFactory()
                .createSocket(
                    new Socket(HOST, port) {
                      @Override
                      public int getPort() {
                        return 1;
                      }
                    },
                    HOST,
                    1,
                    true)) {
      socket.setEnabledProtocols(new String[] {protocol});
      socket.setSoTimeout(120_000);
      socket.getOutputStream().write("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
      byte[] line = new byte["HTTP/1.1 200".length()];
      new DataInputStream(socket.getInputStream()).readFully(line);
      return new String(line, US_ASCII);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void aClientWithTheNameOfAMemberReachesOnlyTheClientPorts(String protocol) throws Exception {
    try (tls) {
      tls.cluster.growWithEtcd(1);
      TestNode node = tls.cluster.node("n0");
      int peerPort = node.peerUri().getPort();
      SSLContext client = tls.authority.showing(root, clients.issue(HOST));
      SSLContext member = tls.authority.showing(root, tls.authority.issue(HOST));

      for (int port : List.of(node.api().getPort(), URI.create("//" + node.etcd()).getPort())) {
        assertThat(statusLine(client, protocol, port)).endsWith("200");
        assertThatThrownBy(() -> statusLine(client, protocol, peerPort))
            .isInstanceOf(IOException.class);
        assertThat(statusLine(member, protocol, port)).endsWith("200");
        assertThat(statusLine(member, protocol, peerPort)).endsWith("404");
      }
    }
  }

  @Test
  void aMemberDoesNotCallAServerThatTheClientsAuthorityCertified() throws Exception {
    try (tls;
        NodeTls member = NodeTls.open(tls.directory("n0"))) {
      tls.give("n1", "required");
      clients.write(tls.directory("n1"), clients.issue(HOST), "required");
      int port = tls.cluster.start("n1").api().getPort();

      assertThat(statusLine(clients.trusting(root), "TLSv1.3", port)).endsWith("200");
      assertThatThrownBy(() -> statusLine(member.context(), "TLSv1.3", port))
          .hasMessageContaining("PKIX");
    }
  }
}
