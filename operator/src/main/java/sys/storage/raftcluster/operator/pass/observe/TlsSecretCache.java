package sys.storage.raftcluster.operator.pass.observe;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.process.watch.Trimming;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.TlsObjects;

/**
 * Remembers each cluster's TLS Secrets as last read, and the certificate authorities that the
 * members were given earlier.
 */
public final class TlsSecretCache {

  private static final int MOST = 8;

  private final Map<String, Known> known = new ConcurrentHashMap<>();

  private record Known(TlsObjects last, List<X509Certificate> authorities) {}

  /**
   * Records a fresh read.
   *
   * @param found the Secrets that the API server has now
   */
  public void saw(String cluster, TlsObjects found) {
    found.own().forEach(Trimming::trim);
    found.given().ifPresent(Trimming::trim);
    known.compute(
        cluster,
        (_, before) -> {
          List<X509Certificate> now =
              found
                  .members()
                  .flatMap(MemberKeyMaterial::of)
                  .map(MemberKeyMaterial::authorities)
                  .orElse(List.of());
          List<X509Certificate> old = before == null ? List.of() : before.authorities;
          return new Known(
              found, Stream.concat(now.stream(), old.stream()).distinct().limit(MOST).toList());
        });
  }

  /** Returns the Secrets as last read. */
  public TlsObjects last(String cluster) {
    return Optional.ofNullable(known.get(cluster)).map(Known::last).orElse(TlsObjects.NONE);
  }

  /** Returns the authorities that may have signed a certificate that a member presents now. */
  List<X509Certificate> authorities(String cluster) {
    return Optional.ofNullable(known.get(cluster)).map(Known::authorities).orElse(List.of());
  }

  /** Forgets a cluster that is gone. */
  void forget(String cluster) {
    known.remove(cluster);
  }
}
