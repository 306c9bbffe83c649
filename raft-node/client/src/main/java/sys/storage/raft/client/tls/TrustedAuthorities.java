package sys.storage.raft.client.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Judges certificate chains at a given time. Unlike the JDK, and like etcd, it trusts a CA only
 * within the dates of that CA's own certificate.
 */
public record TrustedAuthorities(List<X509Certificate> certificates) {

  private static final Duration SAME_TIME = Duration.ofSeconds(1);

  /** Returns the trust manager for a handshake in which the other side presents this chain. */
  public X509ExtendedTrustManager forHandshake(List<X509Certificate> chain, Instant now)
      throws CertificateException {
    // Only a trust manager that reads the system clock obeys the JVM's settings for revocation.
    boolean systemTime = Duration.between(now, Instant.now()).abs().compareTo(SAME_TIME) < 0;
    return manager(validFor(chain, now), systemTime ? Optional.empty() : Optional.of(now));
  }

  /**
   * Returns the last moment at which the chain of a client or a member is valid. An issuer's expiry
   * does not count if another path, such as a renewed copy of the CA, outlasts it.
   *
   * @throws CertificateException if the chain is not valid now
   */
  public Instant validUntil(List<X509Certificate> chain, Instant now) throws CertificateException {
    check(chain, now);
    Instant last = chain.getFirst().getNotAfter().toInstant();
    return Stream.concat(chain.stream(), namedIn(chain).stream())
        .map(it -> it.getNotAfter().toInstant())
        .filter(end -> !end.isBefore(now) && end.isBefore(last))
        .sorted()
        .filter(end -> !accepts(chain, end.plusMillis(1)))
        .findFirst()
        .orElse(last);
  }

  private boolean accepts(List<X509Certificate> chain, Instant time) {
    try {
      check(chain, time);
      return true;
    } catch (CertificateException unused) {
      return false;
    }
  }

  private void check(List<X509Certificate> chain, Instant time) throws CertificateException {
    chain.getFirst().checkValidity(Date.from(time));
    manager(validFor(chain, time), Optional.of(time))
        .checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
  }

  /** Returns the CAs to which the chain may lead, judging by names alone. */
  List<X509Certificate> namedIn(List<X509Certificate> chain) {
    var names =
        chain.stream()
            .flatMap(it -> Stream.of(it.getSubjectX500Principal(), it.getIssuerX500Principal()))
            .toList();
    return certificates.stream()
        .filter(it -> names.contains(it.getSubjectX500Principal()))
        .toList();
  }

  private List<X509Certificate> validFor(List<X509Certificate> chain, Instant time)
      throws CertificateException {
    List<X509Certificate> valid =
        namedIn(chain).stream()
            .filter(it -> !time.isBefore(it.getNotBefore().toInstant()))
            .filter(it -> !time.isAfter(it.getNotAfter().toInstant()))
            .toList();
    if (valid.isEmpty()) {
      throw new CertificateException("no PKIX path leads to a CA that is trusted and valid now");
    }
    return valid;
  }

  private static X509ExtendedTrustManager manager(
      List<X509Certificate> trusted, Optional<Instant> time) throws CertificateException {
    try {
      return (X509ExtendedTrustManager) Authorities.trustManagers(trusted, time)[0];
    } catch (GeneralSecurityException e) {
      throw new CertificateException(e);
    }
  }
}
