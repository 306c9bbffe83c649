package sys.storage.harness.linearizability.format;

import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;

/** Thrown when a file does not conform to its format. The message gives the line, if known. */
public final class FormatException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public FormatException(String message) {
    super(message);
  }

  public FormatException(String message, Throwable cause) {
    super(message, cause);
  }

  static FormatException at(int line, String problem) {
    return new FormatException("line %d: %s".formatted(line, problem));
  }

  static FormatException at(int line, IllegalArgumentException problem) {
    return new FormatException("line %d: %s".formatted(line, problem.getMessage()), problem);
  }

  /** Builds the history, and throws a {@code FormatException} if the events are inconsistent. */
  static <I, O> History<I, O> built(HistoryBuilder<I, O> events) {
    try {
      return events.build();
    } catch (IllegalArgumentException e) {
      throw new FormatException(String.valueOf(e.getMessage()), e);
    }
  }
}
