package sys.storage.raft.client.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.tls.UnusableFileException.Reason;

/** Reads certificates, and arranges them in chains. */
public final class Certificates {

  private Certificates() {}

  /**
   * Returns the distinct certificates of a file, in the file's order.
   *
   * @param file the name of the file, for error messages
   * @param text PEM, or DER with one character for each byte
   * @throws UnusableFileException if the file has no certificate, or a damaged one
   */
  public static List<X509Certificate> parse(String file, String text) throws UnusableFileException {
    List<byte[]> blocks =
        text.contains("-----BEGIN")
            ? PemBlocks.in(text, label -> label.endsWith("CERTIFICATE") || label.equals("PKCS7"))
            : List.of(text.getBytes(ISO_8859_1));
    var found = new LinkedHashSet<X509Certificate>();
    int number = 0;
    try {
      for (byte[] block : blocks) {
        number++;
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(block))
            .forEach(certificate -> found.add((X509Certificate) certificate));
      }
    } catch (CertificateException | RuntimeException | StackOverflowError e) {
      // The JDK's parser recurses once for each level of nesting, without a limit.
      throw new UnusableFileException(
          file,
          Reason.INVALID,
          text.contains("-----BEGIN")
              ? "contains data that is not a certificate (%s): remove or reissue certificate %d of %d"
                  .formatted(UnusableFileException.detail(e), number, blocks.size())
              : "contains data that is not a certificate (%s): provide certificates in PEM format, saved as UTF-8"
                  .formatted(UnusableFileException.detail(e)));
    }
    if (found.isEmpty()) {
      throw new UnusableFileException(
          file, Reason.INVALID, "contains no complete certificate: provide one in PEM format");
    }
    return List.copyOf(found);
  }

  /**
   * Returns the first certificate, followed by its issuer, that issuer's issuer, and so on. The
   * JDK's key stores accept only such a chain. Other certificates are left out.
   */
  public static List<X509Certificate> chain(List<X509Certificate> certificates) {
    return extend(certificates.subList(0, 1), certificates);
  }

  /**
   * Like {@link #chain(List)}, but prefers issuers that lead to a trusted root, or else to any
   * trusted CA. Clients often know only the root.
   */
  static List<X509Certificate> chain(
      List<X509Certificate> certificates, List<X509Certificate> authorities, Instant now) {
    List<X509Certificate> roots =
        authorities.stream()
            .filter(it -> it.getSubjectX500Principal().equals(it.getIssuerX500Principal()))
            .toList();
    return extend(
        trustedPath(certificates.getFirst(), certificates, roots, now)
            .or(() -> trustedPath(certificates.getFirst(), certificates, authorities, now))
            .filter(path -> !path.isEmpty())
            .orElse(certificates.subList(0, 1)),
        certificates);
  }

  /** Returns a valid path from a certificate to a CA. The path does not include that CA. */
  private static Optional<List<X509Certificate>> trustedPath(
      X509Certificate from,
      List<X509Certificate> issuers,
      List<X509Certificate> authorities,
      Instant now) {
    try {
      var target = new X509CertSelector();
      target.setCertificate(from);
      PKIXBuilderParameters parameters = Authorities.parameters(authorities, now);
      parameters.setTargetCertConstraints(target);
      parameters.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(issuers)));
      CertPath path = CertPathBuilder.getInstance("PKIX").build(parameters).getCertPath();
      return Optional.of(path.getCertificates().stream().map(X509Certificate.class::cast).toList());
    } catch (GeneralSecurityException noPath) {
      return Optional.empty();
    }
  }

  /**
   * Appends further issuers, because a client may trust a higher CA than the members do. For the
   * same reason, a cross-signed CA is preferred to its self-signed version.
   */
  private static List<X509Certificate> extend(
      List<X509Certificate> start, List<X509Certificate> issuers) {
    var chain = new ArrayList<>(start);
    while (!isSelfSigned(chain.getLast())) {
      Optional<X509Certificate> issuer =
          issuers.stream()
              .filter(it -> hasSigned(it, chain.getLast()) && !chain.contains(it))
              .max(
                  Comparator.comparing((X509Certificate it) -> !isSelfSigned(it))
                      .thenComparing(X509Certificate::getNotAfter));
      if (issuer.isEmpty()) {
        break;
      }
      chain.add(issuer.get());
    }
    return List.copyOf(chain);
  }

  private static boolean isSelfSigned(X509Certificate certificate) {
    return hasSigned(certificate, certificate);
  }

  static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
