package sys.storage.raft.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import sys.storage.raft.client.tls.TrustedAuthorities;

/** Verifies full handshakes by the given clock, which the JDK's trust manager cannot do. */
final class DatedTrust extends X509ExtendedTrustManager {

  private final TrustedAuthorities authorities;
  private final InstantSource clock;

  DatedTrust(TrustedAuthorities authorities, InstantSource clock) {
    this.authorities = authorities;
    this.clock = clock;
  }

  private X509ExtendedTrustManager judgeOf(X509Certificate[] chain) throws CertificateException {
    return authorities.forHandshake(List.of(chain), clock.instant());
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.certificates().toArray(X509Certificate[]::new);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    judgeOf(chain).checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    judgeOf(chain).checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    judgeOf(chain).checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    judgeOf(chain).checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    judgeOf(chain).checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    judgeOf(chain).checkServerTrusted(chain, type, engine);
  }
}
