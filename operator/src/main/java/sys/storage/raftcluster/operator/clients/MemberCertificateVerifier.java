package sys.storage.raftcluster.operator.clients;

import static java.util.stream.Collectors.toMap;

import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.PrivateKeys;
import sys.storage.raftcluster.operator.observe.MemberTlsSettings;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.TrustStores;

/**
 * Trusts the authorities of one cluster, and verifies each member against its own host name. The
 * operator calls pods by IP address, which no certificate covers.
 */
final class MemberCertificateVerifier extends ServerVerifier {

  private final X509TrustManager authorities;
  private volatile Map<InetAddress, String> hosts = Map.of();

  MemberCertificateVerifier(List<X509Certificate> authorities) throws GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(TrustStores.of(authorities));
    this.authorities = forChains(factory.getTrustManagers());
  }

  /** Creates the TLS context for calls to members, with the client certificate if there is one. */
  SSLContext context(MemberTlsSettings access) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    KeyManager[] identity =
        access.identity().isPresent() ? identity(access.identity().get()) : new KeyManager[0];
    context.init(identity, new TrustManager[] {this}, null);
    return context;
  }

  private static KeyManager[] identity(MemberKeyMaterial files) throws GeneralSecurityException {
    return PrivateKeys.keyManagers(files.key(), Certificates.chain(files.chain()));
  }

  /**
   * Sets the host names that the members' certificates must cover.
   *
   * @param current the host name of each pod, keyed by its IP address
   */
  void expect(Map<String, String> current) {
    hosts =
        current.entrySet().stream()
            .collect(toMap(it -> InetAddress.ofLiteral(it.getKey()), Map.Entry::getValue));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (getAcceptedIssuers().length == 0) {
      throw new CertificateException("the Secret with the members' certificate no longer exists");
    }
    authorities.checkServerTrusted(chain, type);
    String address = engine.getPeerHost();
    String host = address == null ? null : hosts.get(InetAddress.ofLiteral(bare(address)));
    if (host == null || !CertificateNames.cover(chain[0], host)) {
      throw new CertificateException(
          ("the certificate at %s is not valid for %s: give the members a certificate that covers"
                  + " all their names")
              .formatted(address, host));
    }
  }

  private static String bare(String address) {
    return address.startsWith("[") ? address.substring(1, address.length() - 1) : address;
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
