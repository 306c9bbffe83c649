package sys.storage.raft.client.tls;

import static sys.storage.raft.client.tls.UnusableFileException.detail;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import sys.storage.raft.client.tls.UnusableFileException.Reason;

/**
 * A member's certificate, key and CAs after all checks. A member checks its directory with this
 * class, and the operator checks a Secret with it. Immutable.
 *
 * <p>A key may be PKCS#8, PKCS#1 or SEC 1, and ECDSA may use P-256, P-384 or P-521. Text around PEM
 * blocks is ignored, so one file may hold both the key and the certificates. A file may have 1 MiB.
 * The chain, of at most eight certificates, must fit in a handshake message of 32 KiB, and so must
 * the names of all CAs.
 *
 * <p>A client CA that descends from a members' CA goes undetected if the link is an intermediate
 * that is in none of the files.
 */
public final class MemberCredentials {

  /** The files that must exist. {@link TlsFiles#CLIENT_AUTHORITY} is optional. */
  public static final List<String> REQUIRED_FILES =
      List.of(TlsFiles.CERTIFICATE, TlsFiles.KEY, TlsFiles.AUTHORITY);

  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final int DIGITAL_SIGNATURE = 0;

  private final List<X509Certificate> chain;
  private final PrivateKey key;
  private final KeyManager[] keyManagers;
  private final List<X509Certificate> authorities;
  private final List<X509Certificate> clientAuthorities;
  private final Instant validUntil;

  private MemberCredentials(Map<String, String> files, Instant now)
      throws UnusableFileException, GeneralSecurityException {
    List<X509Certificate> given = certificates(files, TlsFiles.CERTIFICATE);
    this.key = PrivateKeys.of(given.getFirst(), files.getOrDefault(TlsFiles.KEY, ""));
    this.authorities = certificates(files, TlsFiles.AUTHORITY);
    this.clientAuthorities =
        files.containsKey(TlsFiles.CLIENT_AUTHORITY)
            ? certificates(files, TlsFiles.CLIENT_AUTHORITY)
            : List.of();
    this.chain = Certificates.chain(given, authorities, now);
    this.keyManagers = PrivateKeys.keyManagers(key, chain);
    checkTime(chain.getFirst(), "", now);
    checkUsage();
    checkTrust(now);
    this.validUntil = checkAuthorityDates(now);
  }

  /**
   * Parses the files, and checks that two members with these files would accept each other.
   *
   * @param files the texts, keyed by the names in {@link TlsFiles}
   * @throws UnusableFileException for any unusable content. No content causes another exception
   */
  public static MemberCredentials check(Map<String, String> files, Instant now)
      throws UnusableFileException {
    try {
      var credentials = new MemberCredentials(files, now);
      credentials.checkSeparation();
      TrialHandshake.run(
          credentials.context(
              Authorities.trustManagers(credentials.allAuthorities(), Optional.of(now))));
      return credentials;
    } catch (GeneralSecurityException | SSLException | RuntimeException e) {
      throw refused(
          Reason.INVALID,
          ("and the CA files fail a TLS handshake (%s): use a shorter chain, fewer names or CAs,"
                  + " or another type of key")
              .formatted(detail(e)));
    }
  }

  private static List<X509Certificate> certificates(Map<String, String> files, String name)
      throws UnusableFileException {
    return Certificates.parse(name, files.getOrDefault(name, ""));
  }

  private static void checkTime(X509Certificate certificate, String prefix, Instant now)
      throws UnusableFileException {
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (!now.isBefore(end)) {
      throw refused(Reason.EXPIRED, "%sexpired at %s: renew it".formatted(prefix, end));
    }
    if (now.isBefore(start)) {
      throw refused(
          Reason.NOT_YET_VALID,
          "%sis not valid before %s: wait, or check the clocks".formatted(prefix, start));
    }
  }

  private void checkUsage() throws UnusableFileException, CertificateParsingException {
    List<String> purposes = chain.getFirst().getExtendedKeyUsage();
    boolean[] usages = chain.getFirst().getKeyUsage();
    boolean bothSides =
        purposes == null
            || purposes.contains(ANY_USAGE)
            || purposes.containsAll(List.of(SERVER_AUTH, CLIENT_AUTH));
    if (!bothSides || (usages != null && !usages[DIGITAL_SIGNATURE])) {
      throw refused(
          Reason.WRONG_USAGE,
          "is not valid for both servers and clients: members act as both, so issue it with the"
              + " usages 'digital signature', 'server auth' and 'client auth'");
    }
  }

  private void checkTrust(Instant now) throws UnusableFileException, GeneralSecurityException {
    var trust = (X509TrustManager) Authorities.trustManagers(authorities, Optional.of(now))[0];
    try {
      trust.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
    } catch (CertificateException e) {
      for (X509Certificate issuer : chain.subList(1, chain.size())) {
        checkTime(issuer, "has a CA certificate that ", now);
      }
      throw refused(
          Reason.UNTRUSTED,
          ("would be refused by the other members (%s): put its CA into ca.crt, and any"
                  + " intermediate certificates into tls.crt")
              .formatted(detail(String.valueOf(e.getMessage()))));
    }
  }

  private Instant checkAuthorityDates(Instant now)
      throws UnusableFileException, CertificateException {
    var trusted = new TrustedAuthorities(authorities);
    try {
      return trusted.validUntil(chain, now);
    } catch (CertificateException e) {
      for (X509Certificate authority : trusted.namedIn(chain)) {
        checkTime(authority, "leads to a CA in ca.crt that ", now);
      }
      throw e;
    }
  }

  private void checkSeparation() throws UnusableFileException {
    for (X509Certificate authority : clientAuthorities) {
      if (canCertifyMembers(authority, chain, authorities)) {
        throw new UnusableFileException(
            TlsFiles.CLIENT_AUTHORITY,
            Reason.INVALID,
            ("contains the CA '%s', which is also trusted through ca.crt, so its clients could act"
                    + " as members: keep only the members' own CA in ca.crt, and remove that CA"
                    + " from client-ca.crt")
                .formatted(detail(authority.getSubjectX500Principal())));
      }
    }
  }

  /**
   * Returns whether members would accept a CA's certificates from each other. That is so if the CA
   * is one of the members' CAs, or if one of those has signed it.
   *
   * @param chain a member's chain. Its intermediates below a trusted CA are members' CAs too
   * @param authorities the contents of {@code ca.crt}
   */
  public static boolean canCertifyMembers(
      X509Certificate candidate, List<X509Certificate> chain, List<X509Certificate> authorities) {
    var trusted = new ArrayList<>(authorities);
    for (X509Certificate issuer : chain.subList(1, chain.size()).reversed()) {
      if (isTrusted(issuer, trusted)) {
        trusted.add(issuer);
      }
    }
    return isTrusted(candidate, trusted);
  }

  private static boolean isTrusted(X509Certificate candidate, List<X509Certificate> trusted) {
    return trusted.stream()
        .anyMatch(it ->
            it.getPublicKey().equals(candidate.getPublicKey())
                || Certificates.hasSigned(it, candidate));
  }

  private static UnusableFileException refused(Reason reason, String problem) {
    return new UnusableFileException(TlsFiles.CERTIFICATE, reason, problem);
  }

  /** Returns the member's certificate, followed by its issuers in order. */
  public List<X509Certificate> chain() {
    return chain;
  }

  /** Returns when the certificate, or a CA on which it depends, expires. */
  public Instant validUntil() {
    return validUntil;
  }

  public PrivateKey key() {
    return key;
  }

  /** Returns the CAs that may certify members and clients. */
  public List<X509Certificate> authorities() {
    return authorities;
  }

  /** Returns the CAs that may certify only clients. */
  public List<X509Certificate> clientAuthorities() {
    return clientAuthorities;
  }

  /** Creates a context that presents the certificate, and trusts only the members' CAs. */
  public SSLContext contextForMembers() {
    return context(authorities);
  }

  /** Returns the CAs of the client ports, which members call too. */
  public List<X509Certificate> allAuthorities() {
    return Stream.concat(authorities.stream(), clientAuthorities.stream()).toList();
  }

  private SSLContext context(List<X509Certificate> trusted) {
    try {
      return context(Authorities.trustManagers(trusted, Optional.empty()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM lacks a standard security algorithm", e);
    }
  }

  /** Creates a context that presents the certificate. */
  public SSLContext context(TrustManager... trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keyManagers, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM lacks a standard security algorithm", e);
    }
  }
}
