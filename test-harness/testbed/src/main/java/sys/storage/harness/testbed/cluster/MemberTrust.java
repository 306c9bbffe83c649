package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raftcluster.operator.process.clients.ServerVerifier;

/**
 * Trusts the members of one cluster, using the CA certificates in the cluster's Secret. Connections
 * go to IP addresses, which the certificates do not list. Each certificate covers the host names of
 * all members, so the first member's host name is verified instead.
 */
final class MemberTrust extends ServerVerifier {

  private final Cluster cluster;

  /**
   * The most recently read CA certificates. They are read again only if they reject a chain,
   * because tests stop the API server and a connection must not wait for it.
   */
  private volatile Optional<X509TrustManager> known = Optional.empty();

  private MemberTrust(Cluster cluster) {
    this.cluster = cluster;
  }

  static SSLContext context(Cluster cluster) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new MemberTrust(cluster)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM does not support TLS", e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (known.filter(authorities -> trust(authorities, chain, type)).isEmpty()) {
      X509TrustManager now = read();
      now.checkServerTrusted(chain, type);
      known = Optional.of(now);
    }
    if (!CertificateNames.cover(chain[0], cluster.memberHost())) {
      throw new CertificateException(
          "the certificate is not valid for the members of " + cluster.name());
    }
  }

  private static boolean trust(X509TrustManager authorities, X509Certificate[] chain, String type) {
    try {
      authorities.checkServerTrusted(chain, type);
      return true;
    } catch (CertificateException e) {
      return false;
    }
  }

  private X509TrustManager read() throws CertificateException {
    try {
      String pem =
          cluster
              .memberAuthorities()
              .orElseThrow(() -> new CertificateException("the cluster has no certificate"));
      return forChains(
          Authorities.trustManagers(
              new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8))));
    } catch (IOException | KubernetesClientException e) {
      throw new CertificateException("the cluster's CA certificates cannot be read", e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
