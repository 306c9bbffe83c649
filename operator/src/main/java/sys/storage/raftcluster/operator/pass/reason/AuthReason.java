package sys.storage.raftcluster.operator.pass.reason;

import java.util.List;

/** Reasons that concern logins. */
public enum AuthReason implements Reason {
  SET_ROOT_PASSWORD(
      "SetRootPassword",
      "The operator ensures that authentication is on, and that root has the Secret's password."
          + " It repeats this with each new leader.",
      ReportedIn.EVENTS),
  WAITING_FOR_AUTH(
      "WaitingForAuth",
      "Root does not have the password of its Secret yet. The operator keeps trying.",
      ReportedIn.PROGRESSING),
  ROOT_PASSWORD_UNUSABLE(
      "RootPasswordUnusable",
      "Root's Secret is missing, or has no password of 1 to 72"
          + " bytes. A new cluster serves no client, and a running one stays as it is.",
      ReportedIn.DEGRADED),
  AUTH_REFUSED(
      "AuthRefused",
      "Logins cannot take effect: the image is too old, the primary of this standby has"
          + " authentication off, or the leader refuses. The message gives the remedy.",
      ReportedIn.DEGRADED),
  LOGIN_REQUIRED(
      "LoginRequired",
      "Every member that answers asks its clients for a login or a certificate.",
      ReportedIn.CLOSED),
  OPEN_TO_ALL(
      "OpenToAll",
      "Every pod that can reach the cluster can read and write all keys. See [how to close it](../operate/security.md#close-an-open-cluster).",
      ReportedIn.CLOSED),
  CLOSING(
      "Closing",
      "The spec asks for a login or a certificate, but a member still serves clients without one.",
      ReportedIn.CLOSED),
  GRANT_WITHOUT_EFFECT(
      "GrantWithoutEffect",
      "An entry of `spec.grants` cannot work, because the cluster requires no login, or the operator does not watch a namespace. The message says which.",
      ReportedIn.EVENTS),
  ACCESS_UNKNOWN(
      "AccessUnknown", "No member answers, so the condition is `Unknown`.", ReportedIn.CLOSED);

  @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable.
  private final Description description;

  AuthReason(String text, String meaning, ReportedIn... places) {
    description = new Description(text, meaning, List.of(places));
  }

  @Override
  public Description description() {
    return description;
  }
}
