package sys.storage.harness.lab.reproduction;

import java.io.Serial;

/** A precondition of a schedule did not hold, so the run proves nothing. */
final class NotReproduced extends RuntimeException {

  @Serial private static final long serialVersionUID = 1L;

  NotReproduced(String message) {
    super(message);
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
