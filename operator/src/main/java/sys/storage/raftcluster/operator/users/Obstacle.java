package sys.storage.raftcluster.operator.users;

import java.time.Duration;
import sys.storage.raftcluster.operator.pass.reason.UserReason;
import sys.storage.raftcluster.operator.pass.report.SpecState;

/** What keeps a user from being ready. */
final class Obstacle extends Exception {
  private static final long serialVersionUID = 1;

  private final UserReason reason;

  Obstacle(UserReason reason, String text) {
    super(text, null, false, false);
    this.reason = reason;
  }

  /**
   * A tool that applies a user may be about to apply its cluster or its Secret, so each gets time.
   */
  SpecState state() {
    String text = String.valueOf(getMessage());
    return switch (reason) {
      case UNREADABLE -> new SpecState.Blocked(reason, text, Duration.ZERO, false);
      case USER_REFUSED, SECRET_REFUSED, TOO_MANY_USERS ->
          new SpecState.Blocked(reason, text, Duration.ofSeconds(30), false);
      case NO_CLUSTER,
          NOT_GRANTED,
          LOGINS_OFF,
          OUTSIDE_GRANT,
          CERTIFICATES_OFF,
          PASSWORD_UNUSABLE ->
          new SpecState.Blocked(reason, text, Duration.ofMinutes(2), false);
      case WAITING_FOR_MEMBER_FILES ->
          new SpecState.Blocked(reason, text, Duration.ofMinutes(10), false);
      default -> new SpecState.UnderWay(reason, text);
    };
  }
}
