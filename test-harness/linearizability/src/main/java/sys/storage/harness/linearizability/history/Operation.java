package sys.storage.harness.linearizability.history;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * One operation of one client.
 *
 * <p>All times must come from one monotonic clock, in any unit. Intervals are closed, so operations
 * that share only an end point are concurrent.
 *
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 * @param id an ID that is unique within the history
 * @param client the caller. A client has at most one operation open at a time
 * @param input the request
 * @param outcome the result, as far as the client knows it
 * @param callTime a time before the request was sent
 * @param returnTime a time after the response arrived. For an {@link Outcome.Info}, this is when
 *     the client stopped waiting, and the operation may still take effect later
 * @param revision the position in the order that the system under test reports, such as a log index
 *     or a revision. A write has its own position, and a read has that of the value it saw. See
 *     {@code Witness} in the package {@code order}
 */
public record Operation<I, O>(
    long id,
    String client,
    I input,
    Outcome<O> outcome,
    long callTime,
    long returnTime,
    OptionalLong revision) {

  public Operation {
    if (returnTime < callTime) {
      throw new IllegalArgumentException(
          "operation %d of client %s returns at %d, before its call at %d"
              .formatted(id, client, returnTime, callTime));
    }
  }

  public Operation(
      long id, String client, I input, Outcome<O> outcome, long callTime, long returnTime) {
    this(id, client, input, outcome, callTime, returnTime, OptionalLong.empty());
  }

  /** Returns the response, or empty if the operation failed or its outcome is unknown. */
  public Optional<O> output() {
    return outcome instanceof Outcome.Ok<O>(O output) ? Optional.of(output) : Optional.empty();
  }

  public boolean isOk() {
    return outcome instanceof Outcome.Ok<O>;
  }

  public boolean isInfo() {
    return outcome instanceof Outcome.Info<O>;
  }

  /** Returns a copy of this operation with an unknown outcome and no revision. */
  public Operation<I, O> forgotten(String reason) {
    return new Operation<>(
        id, client, input, new Outcome.Info<>(reason), callTime, returnTime, OptionalLong.empty());
  }
}
