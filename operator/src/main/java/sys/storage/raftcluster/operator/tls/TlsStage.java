package sys.storage.raftcluster.operator.tls;

import java.util.Collection;
import sys.storage.raft.client.tls.TlsMode;

/**
 * The progress of a cluster between plain text and TLS. At every stage, any two members can
 * communicate. The members' Secret records the stage, so that a restarted operator can continue.
 */
public enum TlsStage {

  /** Plain text only. There is no Secret. */
  OFF("off"),

  /** Members get certificates as they restart, and also accept plain text. */
  BOTH("both"),

  /** TLS only. */
  REQUIRED("required"),

  /** Members accept plain text, and lose their certificates as they restart. */
  LEAVING("leaving");

  /** Whether the StatefulSet's template exists and mounts the certificate. */
  public enum Template {
    ABSENT,
    PLAIN,
    WITH_CERTIFICATE
  }

  /** The TLS mode that a member reports. */
  public enum Speech {
    /** The member uses only plain text, although it may have a certificate. */
    PLAIN,
    BOTH,
    REQUIRED,
    /** The member is serving, but does not answer the operator. */
    UNKNOWN,
    /** The member is not running. Its next process reads the files that are current by then. */
    NONE
  }

  /**
   * The pod of a member.
   *
   * @param hasCertificate whether it mounts the members' Secret
   */
  public record Pod(boolean hasCertificate, Speech speech) {}

  private final String text;

  TlsStage(String text) {
    this.text = text;
  }

  /** The stage's name in the Secret. */
  String text() {
    return text;
  }

  /** Whether new pods get a certificate. */
  public boolean givesCertificates() {
    return this == BOTH || this == REQUIRED;
  }

  TlsMode mode() {
    return this == REQUIRED ? TlsMode.REQUIRED : TlsMode.BOTH;
  }

  /**
   * Returns the next stage, or the same stage while the members or the template are not ready.
   *
   * @param asked whether the resource requests TLS
   */
  public TlsStage next(boolean asked, Template template, Collection<Pod> pods) {
    boolean allHaveCertificates = pods.stream().allMatch(Pod::hasCertificate);
    return switch (this) {
      case OFF ->
          asked
              ? template != Template.PLAIN && allHaveCertificates ? REQUIRED : BOTH
              // If the template still mounts the Secret, the Secret was deleted too early. Recreate
              // it, because pods are waiting for it.
              : template == Template.WITH_CERTIFICATE ? BOTH : OFF;
      case BOTH ->
          asked
              ? template != Template.PLAIN && allHaveCertificates && noneSpeaks(Speech.PLAIN, pods)
                  ? REQUIRED
                  : BOTH
              : haveLeft(Speech.REQUIRED, pods) ? LEAVING : BOTH;
      case REQUIRED ->
          asked
              ? allHaveCertificates ? REQUIRED : BOTH
              // Wait until every member has switched to "required". Otherwise a late member could
              // report "both" and only then load the outdated "required".
              : haveLeft(Speech.BOTH, pods) ? BOTH : REQUIRED;
      case LEAVING ->
          asked
              ? BOTH
              : template == Template.WITH_CERTIFICATE || pods.stream().anyMatch(Pod::hasCertificate)
                  ? LEAVING
                  : OFF;
    };
  }

  private static boolean noneSpeaks(Speech speech, Collection<Pod> pods) {
    return pods.stream().noneMatch(pod -> pod.speech == speech);
  }

  /** Whether every member with a certificate is known to have left the given mode. */
  private static boolean haveLeft(Speech former, Collection<Pod> pods) {
    return pods.stream()
        .filter(Pod::hasCertificate)
        .allMatch(pod -> pod.speech != former && pod.speech != Speech.UNKNOWN);
  }
}
