package sys.storage.raft.engine.state.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * One transaction. If all conditions hold, all operations are executed. Otherwise none is.
 *
 * <p>The actions of a plain key-value API are special cases. An add is a put on condition that the
 * key is absent. An update is a put on condition that the key exists. A delete needs no condition,
 * because its result says whether the key existed.
 *
 * @param session makes a retry safe: the retry gets the reply of the first execution
 */
public record Command(
    Optional<ClientSequence> session, List<Condition> conditions, List<Operation> operations) {

  /** One command may have at most this many conditions, and at most this many operations. */
  public static final int MAX_PARTS = 10_000;

  /**
   * @throws IllegalArgumentException if there is no operation, or if either list is longer than
   *     {@link #MAX_PARTS}
   */
  public Command {
    conditions = List.copyOf(conditions);
    operations = List.copyOf(operations);
    if (operations.isEmpty() || operations.size() > MAX_PARTS) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a command of %d operations is outside 1..%d",
              operations.size(),
              MAX_PARTS));
    }
    if (conditions.size() > MAX_PARTS) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a command of %d conditions has more than %d",
              conditions.size(),
              MAX_PARTS));
    }
  }

  /** A command of one operation, without session and conditions. */
  public static Command of(Operation operation) {
    return new Command(Optional.empty(), List.of(), List.of(operation));
  }

  /**
   * Identifies a command by client and sequence number (Raft dissertation, section 6.3).
   *
   * @param sequence at least 1; increases with each command, and may have gaps
   */
  public record ClientSequence(UUID clientId, long sequence) {}
}
