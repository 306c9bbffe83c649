package sys.storage.raftcluster.operator.reason;

import java.util.List;

/** Reasons that concern {@code spec.auth}. */
public enum AuthReason implements Reason {
  SET_ROOT_PASSWORD(
      "SetRootPassword",
      "The operator ensures that authentication is on, and that root has the Secret's password."
          + " It repeats this with each new leader.",
      ReportedIn.EVENTS),
  AUTH_SUPPORT_CHECKED(
      "AuthSupportChecked",
      "The operator recorded whether the members' image can enforce `spec.auth`.",
      ReportedIn.EVENTS),
  WAITING_FOR_AUTH(
      "WaitingForAuth",
      "`spec.auth` is not in effect yet. The operator keeps trying.",
      ReportedIn.PROGRESSING),
  ROOT_PASSWORD_UNUSABLE(
      "RootPasswordUnusable",
      "The Secret in `spec.auth.rootPasswordSecret` is missing, or has no password of 1 to 72"
          + " bytes. A new cluster serves no client, and a running one stays as it is.",
      ReportedIn.DEGRADED),
  AUTH_REFUSED(
      "AuthRefused",
      "`spec.auth` cannot take effect: the image is too old, the primary of this standby has"
          + " authentication off, or the leader refuses. The message gives the remedy.",
      ReportedIn.DEGRADED);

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
