package sys.storage.harness.testbed.load;

import java.io.Serial;

/** The state of the store, or of one of its members, could not be read. */
public final class UnreadableStateException extends RuntimeException {

  @Serial private static final long serialVersionUID = 1L;

  private final String reason;

  UnreadableStateException(String reason) {
    super(reason);
    this.reason = reason;
  }

  /** Describes the read and how it failed. */
  public String reason() {
    return reason;
  }
}
