package sys.storage.raft.engine.member;

import java.util.concurrent.CompletionException;
import sys.storage.raft.core.Refusal;

/**
 * A request that was refused: it has had no effect, and never will.
 *
 * @param text the reason, for the client
 */
public record RetryableRefusal(Why why, String text) implements CommandResult, ReadResult {

  /** Why the request was refused. */
  public enum Why {
    /** Another member leads, or none does. */
    NOT_LEADING,
    /** Too many requests or bytes are already waiting. */
    OVERLOADED,
    /** The volume is full, or the memory for keys and values is. */
    FULL,
    /** The node is going down. */
    STOPPING,
    /** The cluster is not the primary. */
    STANDBY
  }

  static RetryableRefusal of(Refusal refusal) {
    return new RetryableRefusal(
        refusal instanceof Refusal.Overloaded ? Why.OVERLOADED : Why.NOT_LEADING, refusal.text());
  }

  /** Converts a {@link NodeBusyException} into a refusal, and rethrows any other failure. */
  static RetryableRefusal of(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause instanceof NodeBusyException busy) {
      return busy.reason();
    }
    throw new CompletionException(cause);
  }
}
