package sys.storage.raft.engine.state.command;

import java.util.List;
import java.util.Optional;

/**
 * The state machine's reply to a command, which is the same on every member. A retry of an executed
 * write gets the same outcome. No outcome contains a value.
 */
public sealed interface Outcome {

  /** The newest revision after the command was executed. */
  long revision();

  /**
   * The operations were executed.
   *
   * @param results one for each operation
   */
  record Done(long revision, List<OperationResult> results) implements Outcome {
    public Done {
      results = List.copyOf(results);
    }
  }

  /**
   * A condition did not hold; nothing was changed.
   *
   * @param condition the zero-based index of the first condition that did not hold
   * @param found the current version of that condition's key, without its value; empty if the key
   *     does not exist
   */
  record ConditionFailed(long revision, int condition, Optional<KeyValue> found)
      implements Outcome {}

  /**
   * The command cannot be executed; nothing was changed.
   *
   * @param text an explanation for the client
   */
  record Rejected(long revision, Reason reason, String text) implements Outcome {

    /** Kinds of rejection. */
    public enum Reason {
      /** The bytes are not a valid command, or a part of the command is out of range. */
      MALFORMED,
      /** The command is so old that the session table no longer knows whether it was executed. */
      SEQUENCE_TOO_OLD,
      /** The requested revision does not exist yet. */
      FUTURE_REVISION,
      /** The session table has no room for a new client. The client may retry later. */
      TOO_MANY_CLIENTS,
      /** Authentication is enabled, and the command has no user or has outdated credentials. */
      UNAUTHENTICATED,
      /** The user may not do this. */
      FORBIDDEN,
      /** A prefix would grow beyond its quota. */
      QUOTA_EXCEEDED
    }
  }
}
