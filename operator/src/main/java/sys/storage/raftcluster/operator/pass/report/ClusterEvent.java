package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import sys.storage.raftcluster.operator.pass.reason.Reason;

/** A Kubernetes event. */
public record ClusterEvent(Severity severity, Reason reason, String text) {

  /** The event types, spelled as in Kubernetes. */
  public enum Severity {
    NORMAL("Normal"),
    WARNING("Warning");

    private final String text;

    Severity(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  static ClusterEvent normal(Reason reason, String text) {
    return new ClusterEvent(Severity.NORMAL, reason, text);
  }

  static ClusterEvent warning(Reason reason, String text) {
    return new ClusterEvent(Severity.WARNING, reason, text);
  }

  /** A warning that repeats the reason and the message of a condition. */
  static Optional<ClusterEvent> warningOf(Condition condition) {
    return Reason.parse(condition.getReason()).map(it -> warning(it, condition.getMessage()));
  }
}
