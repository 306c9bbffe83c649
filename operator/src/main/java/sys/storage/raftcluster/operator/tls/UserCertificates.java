package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Signs the certificates of RaftUsers. Members trust it only on their client ports. */
public final class UserCertificates {
  /** The members must load a new authority, and then the applications their new certificates. */
  private static final Duration OVERLAP = CertificateRotation.SPREAD.multipliedBy(3);

  private final CertificateAuthority authority;

  private UserCertificates(CertificateAuthority authority) {
    this.authority = authority;
  }

  /** Reads the authority's Secret; empty when its contents are invalid. */
  public static Optional<UserCertificates> of(Secret secret) {
    return CertificateAuthority.of(secret).map(UserCertificates::new);
  }

  static CertificateAuthority wanted(String cluster, Optional<Secret> found, Instant now) {
    return found
        .flatMap(CertificateAuthority::of)
        .filter(it -> it.mayGoOn(now))
        .orElseGet(() -> CertificateAuthority.draw(cluster + " user", now));
  }

  /** Returns this authority and, for a while, its predecessors among those that are trusted now. */
  List<X509Certificate> trusted(List<X509Certificate> present, Instant now) {
    boolean overlaps = now.isBefore(authority.createdAt().plus(OVERLAP));
    return Stream.concat(
            Stream.of(authority.certificate()),
            present.stream().filter(it -> overlaps && isOfSameCluster(it)))
        .toList();
  }

  boolean isOfSameCluster(X509Certificate other) {
    return withoutMark(other).equals(withoutMark(authority.certificate()));
  }

  private static String withoutMark(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().getName().replaceFirst(" \\p{XDigit}{8}$", "");
  }

  public boolean hasSigned(MemberKeyMaterial certificate) {
    return CertificateAuthority.hasSigned(authority.certificate(), certificate.certificate());
  }

  /**
   * Returns a certificate that every member accepts: the present one, unless it is due for renewal.
   *
   * @param trusted the authorities that every member has loaded
   * @return empty if the members accept neither the present certificate nor a new one
   */
  public Optional<MemberKeyMaterial> certify(
      X500Principal subject,
      Optional<MemberKeyMaterial> present,
      List<X509Certificate> trusted,
      Instant now) {
    boolean known = trusted.contains(authority.certificate());
    List<X509Certificate> signers = known ? List.of(authority.certificate()) : trusted;
    return present
        .filter(it -> it.certificate().getSubjectX500Principal().equals(subject))
        .filter(it ->
            known
                ? CertificateAuthority.isFresh(it.certificate(), now)
                : now.isBefore(it.notAfter()))
        .filter(it ->
            signers.stream()
                .anyMatch(signer -> CertificateAuthority.hasSigned(signer, it.certificate())))
        .or(() -> known ? Optional.of(authority.sign(subject, List.of(), now)) : Optional.empty());
  }
}
