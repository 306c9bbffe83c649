package sys.storage.raftcluster.operator.pass.report;

import java.time.Duration;
import sys.storage.raftcluster.operator.pass.reason.Reason;

/** Whether the spec of a resource is in effect. {@link WaitConditions} shows it to tools. */
public sealed interface SpecState {
  Reason reason();

  String text();

  /** Nothing is left to do. */
  record InEffect(Reason reason, String text) implements SpecState {}

  /** The spec will take effect without a person. */
  record UnderWay(Reason reason, String text) implements SpecState {}

  /**
   * Something is in the way that needs a person if it lasts.
   *
   * @param patience how long it may last
   * @param mayPass whether work is under way that may remove it, however long it has lasted
   * @param outlastsEdits whether its time runs on when the spec changes
   */
  record Blocked(
      Reason reason, String text, Duration patience, boolean mayPass, boolean outlastsEdits)
      implements SpecState {
    public Blocked(Reason reason, String text, Duration patience, boolean mayPass) {
      this(reason, text, patience, mayPass, false);
    }
  }
}
