package sys.storage.harness.linearizability.format;

/** Thrown when the text ends in the middle of a value, perhaps because its writer crashed. */
final class IncompleteException extends IllegalArgumentException {

  private static final long serialVersionUID = 1;

  IncompleteException(String message) {
    super(message);
  }
}
