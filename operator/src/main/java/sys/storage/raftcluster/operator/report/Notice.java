package sys.storage.raftcluster.operator.report;

/**
 * A Kubernetes event.
 *
 * @param reason a Kubernetes reason in CamelCase, for example {@code EnterJoint}
 */
public record Notice(Severity severity, String reason, String text) {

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

  static Notice normal(String reason, String text) {
    return new Notice(Severity.NORMAL, reason, text);
  }

  static Notice warning(String reason, String text) {
    return new Notice(Severity.WARNING, reason, text);
  }
}
