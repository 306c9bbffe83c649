package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * Validates the files that a user provides before the members get them. A member whose certificate
 * the others do not trust would be isolated.
 */
final class UserCertificateValidator {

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
        .orElseGet(() ->
            given.refused(
                TlsReason.CERTIFICATE_NOT_FOUND,
                "does not exist: create it with tls.crt, tls.key and ca.crt, or correct"
                    + " spec.tls.secretName"));
  }

  private UserCertificateVerdict inspect(Secret secret, List<String> hosts) {
    List<String> missing =
        MemberCredentials.REQUIRED_FILES.stream()
            .filter(file -> SecretTexts.read(secret, file).filter(it -> !it.isBlank()).isEmpty())
            .toList();
    if (!missing.isEmpty()) {
      return refused(
          TlsReason.CERTIFICATE_INCOMPLETE,
          "lacks %s: add it".formatted(String.join(" and ", missing)));
    }
    var texts = new HashMap<String, String>();
    Stream.concat(MemberCredentials.REQUIRED_FILES.stream(), Stream.of(TlsFiles.CLIENT_AUTHORITY))
        .forEach(file -> SecretTexts.read(secret, file).ifPresent(text -> texts.put(file, text)));
    try {
      MemberCredentials checked = CredentialsCache.check(texts, now);
      return inspect(
          new MemberKeyMaterial(
              checked.chain(), checked.key(), checked.authorities(), checked.clientAuthorities()),
          hosts);
    } catch (UnusableFileException e) {
      return refused(reason(e), "cannot be used, because " + e.getMessage());
    }
  }

  private UserCertificateVerdict inspect(MemberKeyMaterial files, List<String> hosts) {
    List<String> missing =
        hosts.stream().filter(it -> !CertificateNames.cover(files.certificate(), it)).toList();
    return missing.isEmpty()
        ? new UserCertificateVerdict.Good(files)
        : refused(
            TlsReason.CERTIFICATE_NAMES_MISSING,
            ("contains a certificate that is not valid for %s: issue it for these names, or for a"
                    + " wildcard")
                .formatted(String.join(", ", missing)));
  }

  private static Reason reason(UnusableFileException problem) {
    return switch (problem.reason()) {
      case UNREADABLE, INVALID, KEY_MISMATCH -> TlsReason.CERTIFICATE_INCOMPLETE;
      case EXPIRED -> TlsReason.CERTIFICATE_EXPIRED;
      case NOT_YET_VALID -> TlsReason.CERTIFICATE_NOT_YET_VALID;
      case WRONG_USAGE -> TlsReason.CERTIFICATE_USAGE_MISSING;
      case UNTRUSTED -> TlsReason.CERTIFICATE_OF_FOREIGN_AUTHORITY;
    };
  }

  private UserCertificateVerdict refused(Reason reason, String text) {
    return new UserCertificateVerdict.Refused(
        new CertificateRefusal(reason, "Secret %s %s".formatted(name, text)));
  }
}
