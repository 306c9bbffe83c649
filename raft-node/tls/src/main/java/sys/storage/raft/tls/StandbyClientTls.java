package sys.storage.raft.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.PrivateKeys;
import sys.storage.raft.client.tls.TlsFiles;

/**
 * The certificates with which a standby calls its primary. The two clusters need not share a CA.
 */
public final class StandbyClientTls {

  private StandbyClientTls() {}

  /**
   * Creates the client context for calls to the primary.
   *
   * @throws IOException when a certificate or the key cannot be used
   */
  public static SSLContext context(PrimaryAccess access) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys(access).orElse(null), trust(access).orElse(null), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "%s cannot be used: %s".formatted(TlsFiles.AUTHORITY, e.getMessage()), e);
    }
  }

  private static Optional<TrustManager[]> trust(PrimaryAccess access)
      throws IOException, GeneralSecurityException {
    if (access.authority().isEmpty()) {
      return Optional.empty();
    }
    var pem = new ByteArrayInputStream(access.authority().get().getBytes(UTF_8));
    return Optional.of(Authorities.trustManagers(pem));
  }

  private static Optional<KeyManager[]> keys(PrimaryAccess access)
      throws IOException, GeneralSecurityException {
    if (access.certificate().isEmpty()) {
      return Optional.empty();
    }
    List<X509Certificate> chain =
        Certificates.chain(Certificates.parse(TlsFiles.CERTIFICATE, access.certificate().get()));
    PrivateKey key = PrivateKeys.of(chain.getFirst(), access.key().orElseThrow());
    return Optional.of(PrivateKeys.keyManagers(key, chain));
  }
}
