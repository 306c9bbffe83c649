package sys.storage.raft.engine.state.auth;

import java.util.Optional;
import sys.storage.raft.engine.state.command.KeyRange;

/** The keys that one caller may read. */
@FunctionalInterface
public interface ReadableRanges {

  ReadableRanges ALL = range -> range.isEmpty() ? Optional.empty() : Optional.of(range);

  /** Returns the first readable part of a range, if it has one. */
  Optional<KeyRange> firstPartOf(KeyRange range);

  default boolean overlaps(KeyRange range) {
    return firstPartOf(range).isPresent();
  }

  default boolean covers(KeyRange range) {
    return firstPartOf(range).filter(range::equals).isPresent();
  }
}
