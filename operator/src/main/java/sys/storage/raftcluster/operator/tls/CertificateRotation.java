package sys.storage.raftcluster.operator.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The members' current TLS files, and the steps by which those files are replaced. Members see new
 * files at different times, up to two minutes apart. All members must therefore trust a new
 * authority before any member presents a certificate from it. They keep trusting the old authority
 * until no member presents a certificate from it.
 *
 * @param since when the trusted authorities were last changed; empty once every member has loaded
 *     that change
 */
record CertificateRotation(MemberKeyMaterial files, Optional<Instant> since) {

  /** The time within which every member has seen new files. */
  static final Duration SPREAD = Duration.ofMinutes(4);

  /** Starts with no change in progress: for the first files, or to replace unusable ones. */
  static CertificateRotation begin(MemberKeyMaterial files) {
    return new CertificateRotation(files, Optional.empty());
  }

  /**
   * Returns the next state of the rotation, or an equal state if the files should not change now.
   */
  CertificateRotation next(CertificateSource source, Instant now) {
    CertificateRotation next = nextForMembers(source, now);
    // Members do not verify each other with the clients' authorities, so those change in one step.
    return new CertificateRotation(
        next.files.trustingClientsOf(source.clientAuthorities()), next.since);
  }

  /** Returns the step that waits for the members to see their files, if there is one. */
  Optional<AuthorityChange> step(CertificateSource source) {
    boolean presented = source.isContentWith(files);
    return since
        .filter(_ -> !presented || !source.authorities().containsAll(files.authorities()))
        .map(at -> new AuthorityChange(presented, at.plus(SPREAD).truncatedTo(ChronoUnit.SECONDS)));
  }

  private CertificateRotation nextForMembers(CertificateSource source, Instant now) {
    if (!files.notAfter().isAfter(now)) {
      return begin(source.next()); // No member trusts an expired certificate.
    }
    List<X509Certificate> authorities = source.authorities();
    if (!new HashSet<>(files.authorities()).containsAll(authorities)) {
      return new CertificateRotation(
          files.trusting(files.authoritiesAfter(authorities)), Optional.of(now));
    }
    boolean known = since.filter(at -> at.plus(SPREAD).isAfter(now)).isEmpty();
    boolean trustsOthers = files.authorities().size() > new HashSet<>(authorities).size();
    if (source.isContentWith(files)) {
      return trustsOthers && known ? begin(files.trusting(authorities)) : this;
    }
    return known
        ? new CertificateRotation(
            source.next().trusting(files.authoritiesAfter(authorities)),
            trustsOthers ? Optional.of(now) : Optional.empty())
        : this;
  }
}
