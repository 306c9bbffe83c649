package sys.storage.raftcluster.operator.process.clients;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raftcluster.operator.tls.TrustStores;

/**
 * Trusts the authorities of one cluster, and verifies a member against its own host name. The
 * operator calls pods by IP address, which no certificate covers.
 */
final class MemberCertificateVerifier extends ServerVerifier {

  private final X509TrustManager authorities;
  private final String host;

  /**
   * Creates the verifier for one member.
   *
   * @param authorities checks the chain; see {@link #trusting}
   */
  MemberCertificateVerifier(X509TrustManager authorities, String host) {
    this.authorities = authorities;
    this.host = host;
  }

  static X509TrustManager trusting(List<X509Certificate> authorities)
      throws GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(TrustStores.of(authorities));
    return forChains(factory.getTrustManagers());
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (getAcceptedIssuers().length == 0) {
      throw new CertificateException("the Secret with the members' certificate no longer exists");
    }
    authorities.checkServerTrusted(chain, type);
    if (!CertificateNames.cover(chain[0], host)) {
      throw new CertificateException(
          ("the certificate at %s is not valid for %s: give the members a certificate that covers"
                  + " all their names")
              .formatted(engine.getPeerHost(), host));
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw new CertificateException(
        "the operator does not verify member certificates on plain sockets, only with an SSLEngine");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException(
        "the certificate cannot be verified without the member's address");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.getAcceptedIssuers();
  }
}
