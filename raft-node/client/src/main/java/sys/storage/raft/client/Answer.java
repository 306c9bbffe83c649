package sys.storage.raft.client;

/**
 * The result of a call: a value, a refusal by the member, or no usable response. The cases are
 * separate types, so that a caller cannot mistake a failed call for an empty result.
 */
public sealed interface Answer<T> {

  record Ok<T>(T value) implements Answer<T> {}

  /** The member refused the call. Nothing has changed. */
  record Refused<T>(Problem problem) implements Answer<T> {}

  /**
   * There was no usable response, for example after a refused connection, a timeout or a malformed
   * body. The call may or may not have taken effect.
   */
  record Unreachable<T>(String reason) implements Answer<T> {}
}
