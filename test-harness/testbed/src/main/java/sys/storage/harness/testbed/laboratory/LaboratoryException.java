package sys.storage.harness.testbed.laboratory;

import java.io.Serial;

/**
 * A prerequisite of the laboratory is missing or did not start. The message tells the user what
 * happened and what to do.
 */
public final class LaboratoryException extends RuntimeException {

  @Serial private static final long serialVersionUID = 1L;

  public LaboratoryException(String message) {
    super(message);
  }

  public LaboratoryException(String message, Throwable cause) {
    super(message, cause);
  }
}
