package sys.storage.raftcluster.operator.pass.reason;

import java.util.List;

/** Reasons that concern TLS and the members' certificates. */
public enum TlsReason implements Reason {
  TLS_REQUIRED(
      "TlsRequired",
      "`True`: members and clients use only TLS. The message says when the certificate"
          + " expires.",
      ReportedIn.ENCRYPTED),
  INTRODUCING_NEW_AUTHORITY(
      "IntroducingNewAuthority",
      "The CA is changing, and members present the old certificate until the time in the"
          + " message. Give clients both CAs before then. `Encrypted` stays `True`.",
      ReportedIn.ENCRYPTED,
      ReportedIn.EVENTS),
  RETIRING_OLD_AUTHORITY(
      "RetiringOldAuthority",
      "Members switch to the new CA's certificate, and trust the old CA until the time in the"
          + " message. `Encrypted` stays `True`.",
      ReportedIn.ENCRYPTED,
      ReportedIn.EVENTS),
  DELIVERING_FILES(
      "DeliveringFiles",
      "A certificate or `clientCertificates` has changed, and a member has not loaded the change"
          + " yet. If this lasts over two minutes, read that member's log.",
      ReportedIn.ENCRYPTED),
  TURNING_ON(
      "TurningOn",
      "Members are switching to TLS. They restart one at a time or wait for Kubernetes to"
          + " update their files, and accept plain text too.",
      ReportedIn.ENCRYPTED),
  TURNING_OFF(
      "TurningOff",
      "Members are switching to plain text. They restart one at a time or wait for"
          + " Kubernetes to update their files, and accept TLS too.",
      ReportedIn.ENCRYPTED),
  CERTIFICATE_NOT_FOUND(
      "CertificateNotFound",
      "The Secret in `spec.tls.secretName` does not exist. Create it in the cluster's"
          + " namespace.",
      ReportedIn.ENCRYPTED,
      ReportedIn.DEGRADED),
  CERTIFICATE_INCOMPLETE(
      "CertificateIncomplete",
      "The TLS Secret lacks a readable `tls.crt`, `tls.key` or `ca.crt`, or the key does"
          + " not match. Correct the entry that the message names.",
      ReportedIn.ENCRYPTED,
      ReportedIn.DEGRADED),
  CERTIFICATE_EXPIRED(
      "CertificateExpired",
      "A certificate in the TLS Secret has expired. Renew it.",
      ReportedIn.ENCRYPTED,
      ReportedIn.DEGRADED),
  CERTIFICATE_NOT_YET_VALID(
      "CertificateNotYetValid",
      "A certificate in the TLS Secret is not valid yet. Wait, or check the clocks.",
      ReportedIn.ENCRYPTED,
      ReportedIn.DEGRADED),
  CERTIFICATE_OF_FOREIGN_AUTHORITY(
      "CertificateOfForeignAuthority",
      "`ca.crt` in the TLS Secret did not sign the certificate. Supply the CA that did.",
      ReportedIn.ENCRYPTED,
      ReportedIn.DEGRADED),
  CERTIFICATE_USAGE_MISSING(
      "CertificateUsageMissing",
      "The certificate does not allow both server and client authentication. Issue one that"
          + " does.",
      ReportedIn.ENCRYPTED,
      ReportedIn.DEGRADED),
  CERTIFICATE_NAMES_MISSING(
      "CertificateNamesMissing",
      "The certificate lacks the host names in the message. Issue one that has them.",
      ReportedIn.ENCRYPTED,
      ReportedIn.DEGRADED),
  CERTIFICATE_REFUSED(
      "CertificateRefused",
      "A new cluster requires TLS but has no usable certificate. The message says why. The"
          + " operator does not fall back to plain text.",
      ReportedIn.PROGRESSING,
      ReportedIn.DEGRADED),
  WAITING_FOR_CERTIFICATES(
      "WaitingForCertificates",
      "Members are switching to [TLS](../operate/security.md), or back to plain text.",
      ReportedIn.PROGRESSING),
  CERTIFICATES_KEPT(
      "CertificatesKept",
      "The operator writes the members' certificates, or moves to the next stage of turning"
          + " TLS on or off.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS);

  @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable.
  private final Description description;

  TlsReason(String text, String meaning, ReportedIn... places) {
    description = new Description(text, meaning, List.of(places));
  }

  @Override
  public Description description() {
    return description;
  }
}
