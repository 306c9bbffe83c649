package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * Validates the files that a user provides before the members get them. A member whose certificate
 * the others do not trust would be isolated.
 */
final class UserCertificateValidator {

  static final String NOT_FOUND = "CertificateNotFound";
  static final String INCOMPLETE = "CertificateIncomplete";
  static final String EXPIRED = "CertificateExpired";
  static final String NOT_YET_VALID = "CertificateNotYetValid";
  static final String FOREIGN = "CertificateOfForeignAuthority";
  static final String USAGE = "CertificateUsageMissing";
  static final String NAMES = "CertificateNamesMissing";

  private static final String SERVERS = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENTS = "1.3.6.1.5.5.7.3.2";
  private static final String ANYBODY = "2.5.29.37.0";

  private final String name;
  private final Instant now;

  private UserCertificateValidator(String name, Instant now) {
    this.name = name;
    this.now = now;
  }

  /**
   * Validates the user's Secret.
   *
   * @param name the name of the Secret
   * @param hosts the host names that the certificate must cover
   */
  static UserCertificateVerdict inspect(
      String name, Optional<Secret> found, List<String> hosts, Instant now) {
    var given = new UserCertificateValidator(name, now);
    return found
        .map(secret -> given.inspect(secret, hosts))
        .orElseGet(
            () ->
                given.refused(
                    NOT_FOUND,
                    "does not exist: create it with tls.crt, tls.key and ca.crt, or correct"
                        + " spec.tls.secretName"));
  }

  private UserCertificateVerdict inspect(Secret secret, List<String> hosts) {
    List<String> missing =
        Stream.of(TlsFiles.CERTIFICATE, TlsFiles.KEY, TlsFiles.AUTHORITY)
            .filter(file -> SecretTexts.read(secret, file).filter(it -> !it.isBlank()).isEmpty())
            .toList();
    if (!missing.isEmpty()) {
      return refused(INCOMPLETE, "lacks %s: add it".formatted(String.join(" and ", missing)));
    }
    List<X509Certificate> chain;
    List<X509Certificate> authorities;
    PrivateKey key;
    try {
      chain = Pem.certificates(SecretTexts.read(secret, TlsFiles.CERTIFICATE).orElseThrow());
      authorities = Pem.certificates(SecretTexts.read(secret, TlsFiles.AUTHORITY).orElseThrow());
      key = Pem.key(SecretTexts.read(secret, TlsFiles.KEY).orElseThrow());
    } catch (GeneralSecurityException e) {
      return refused(
          INCOMPLETE,
          "contains a file that cannot be read: provide the certificates and the key in PEM"
              + " format, and the key without a password");
    }
    var files = new MemberKeyMaterial(chain, key, authorities);
    return files.belongTogether()
        ? inspect(files, hosts)
        : refused(
            INCOMPLETE,
            "contains a key that does not match its certificate: update tls.crt and tls.key"
                + " together");
  }

  private UserCertificateVerdict inspect(MemberKeyMaterial files, List<String> hosts) {
    for (X509Certificate certificate : files.chain()) {
      if (!certificate.getNotAfter().toInstant().isAfter(now)) {
        return refused(
            EXPIRED,
            "contains a certificate that expired on %s: renew it"
                .formatted(day(certificate.getNotAfter())));
      }
      if (certificate.getNotBefore().toInstant().isAfter(now)) {
        return refused(
            NOT_YET_VALID,
            "contains a certificate that is not valid before %s: wait until then, or provide one that is valid now"
                .formatted(certificate.getNotBefore().toInstant()));
      }
    }
    if (!isForBothSides(files.certificate())) {
      return refused(
          USAGE,
          "contains a certificate that is not valid for both servers and clients: members act as"
              + " both, so issue it with the usages 'server auth' and 'client auth'");
    }
    if (!isTrusted(files)) {
      return refused(
          FOREIGN,
          "contains a certificate that is not signed by any CA in its ca.crt: put the CA"
              + " certificate into ca.crt, and any intermediate certificates into tls.crt");
    }
    List<String> missing =
        hosts.stream().filter(it -> !CertificateNames.cover(files.certificate(), it)).toList();
    return missing.isEmpty()
        ? new UserCertificateVerdict.Good(files)
        : refused(
            NAMES,
            ("contains a certificate that is not valid for %s: issue it for these names, or for a"
                    + " wildcard")
                .formatted(String.join(", ", missing)));
  }

  private static boolean isForBothSides(X509Certificate certificate) {
    try {
      List<String> usages = certificate.getExtendedKeyUsage();
      return usages == null
          || usages.contains(ANYBODY)
          || usages.containsAll(List.of(SERVERS, CLIENTS));
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  /** Verifies the certificate as the members do, both as a server and as a client certificate. */
  private boolean isTrusted(MemberKeyMaterial files) {
    X509Certificate[] chain = files.chain().toArray(X509Certificate[]::new);
    try {
      var parameters =
          new PKIXBuilderParameters(TrustStores.of(files.authorities()), new X509CertSelector());
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(now));
      var factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(new CertPathTrustManagerParameters(parameters));
      var trust = (X509TrustManager) factory.getTrustManagers()[0];
      trust.checkServerTrusted(chain, "UNKNOWN");
      trust.checkClientTrusted(chain, "UNKNOWN");
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static LocalDate day(Date date) {
    return LocalDate.ofInstant(date.toInstant(), ZoneOffset.UTC);
  }

  private UserCertificateVerdict refused(String reason, String text) {
    return new UserCertificateVerdict.Refused(
        new CertificateRefusal(reason, "Secret %s %s".formatted(name, text)));
  }
}
