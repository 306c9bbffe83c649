package sys.storage.raftcluster.operator.process.clients;

import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.PrivateKeys;
import sys.storage.raftcluster.operator.pass.observe.MemberTlsSettings;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;

/**
 * The TLS contexts for the members of one cluster. Each member has its own, because a resumed
 * session is not verified again, and a pod's address can pass to another member. Thread-safe.
 */
final class ClusterTls {

  private final KeyManager[] identity;
  private final X509TrustManager authorities;
  private final Map<String, SSLContext> byHost = new ConcurrentHashMap<>();

  ClusterTls(MemberTlsSettings access) {
    try {
      Optional<MemberKeyMaterial> files = access.identity();
      identity =
          files.isPresent()
              ? PrivateKeys.keyManagers(files.get().key(), Certificates.chain(files.get().chain()))
              : new KeyManager[0];
      authorities = MemberCertificateVerifier.trusting(access.authorities());
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  /** Returns the context that accepts only a certificate for this host name. */
  SSLContext contextFor(String host) {
    return byHost.computeIfAbsent(host, this::create);
  }

  private SSLContext create(String host) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      var trust = new TrustManager[] {new MemberCertificateVerifier(authorities, host)};
      context.init(identity, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  private static IllegalStateException unusable(GeneralSecurityException cause) {
    return new IllegalStateException("the members' certificates cannot be used", cause);
  }
}
