package sys.storage.raft.engine.state.read;

import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.Key;

/**
 * Selects the keys to read.
 *
 * @param prefix the prefix of the keys; empty for all keys
 * @param after selects only keys greater than this one, which is the last key of the previous page
 * @param limit the maximum number of keys; at least 1
 * @param revision the revision to read at; empty for the newest
 */
public record RangeQuery(
    Optional<Key> prefix, Optional<Key> after, int limit, OptionalLong revision) {

  /**
   * @throws IllegalArgumentException when the limit is not positive
   */
  public RangeQuery {
    if (limit < 1) {
      throw new IllegalArgumentException("limit %d must be at least 1".formatted(limit));
    }
  }

  /** Returns a query for all keys at the newest revision. */
  public static RangeQuery all() {
    return new RangeQuery(
        Optional.empty(), Optional.empty(), Integer.MAX_VALUE, OptionalLong.empty());
  }
}
