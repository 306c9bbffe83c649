package sys.storage.harness.testbed.cluster;

import java.io.Serial;

/** A step of a run timed out, or did not have the intended effect. */
public final class StepFailed extends RuntimeException {

  @Serial private static final long serialVersionUID = 1L;

  private final String reason;

  public StepFailed(String reason) {
    super(reason);
    this.reason = reason;
  }

  /** Describes what was expected, the timeout, and the state that was reached. */
  public String reason() {
    return reason;
  }
}
