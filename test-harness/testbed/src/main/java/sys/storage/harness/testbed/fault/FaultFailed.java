package sys.storage.harness.testbed.fault;

import java.io.Serial;

/** A fault could not be injected, or had no effect. The message is meant for the user. */
public final class FaultFailed extends RuntimeException {

  @Serial private static final long serialVersionUID = 1L;

  public FaultFailed(String message) {
    super(message);
  }

  /** What was expected, and what was seen. */
  public String reason() {
    return String.valueOf(getMessage());
  }
}
