package sys.storage.harness.lab.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.TlsFiles;

/**
 * One self-signed certificate for all nodes. The operator's cannot be used: they have no IP
 * addresses.
 */
final class LoopbackCertificate {

  private static final String ALIAS = "nodes";
  private static final String PASSWORD = "not-secret";

  private LoopbackCertificate() {}

  /** Fills a directory for {@code --tls-dir}, and returns a context that trusts the certificate. */
  static SSLContext write(Path directory, List<String> addresses)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = Files.createDirectories(directory).resolve("nodes.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    var command = new ArrayList<>(List.of(keytool, "-genkeypair", "-keystore", file.toString()));
    command.addAll(List.of("-alias", ALIAS, "-storepass", PASSWORD, "-dname", "CN=" + ALIAS));
    command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-ext", "san=ip:" + String.join(",ip:", addresses)));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("keytool: %s", output).isZero();

    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    String certificate = pem("CERTIFICATE", store.getCertificate(ALIAS).getEncoded());
    String key = pem("PRIVATE KEY", store.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
    Files.writeString(directory.resolve(TlsFiles.CERTIFICATE), certificate);
    Files.writeString(directory.resolve(TlsFiles.KEY), key);
    return Authorities.trust(Files.writeString(directory.resolve(TlsFiles.AUTHORITY), certificate));
  }

  private static String pem(String type, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(type, Base64.getMimeEncoder().encodeToString(content), type);
  }
}
