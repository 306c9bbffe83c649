package sys.storage.raftcluster.operator.report;

/**
 * A Kubernetes event.
 *
 * @param reason a Kubernetes reason in CamelCase, for example {@code EnterJoint}
 */
public record ClusterEvent(Severity severity, String reason, String text) {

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

  static ClusterEvent normal(String reason, String text) {
    return new ClusterEvent(Severity.NORMAL, reason, text);
  }

  static ClusterEvent warning(String reason, String text) {
    return new ClusterEvent(Severity.WARNING, reason, text);
  }
}
