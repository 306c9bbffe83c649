package sys.storage.raft.engine.state.auth;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;

/** A set of keys, kept as ranges that neither overlap nor touch. */
final class KeyRanges {

  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** Maps the first key of each range to its exclusive end, which is empty if unbounded. */
  private final NavigableMap<ByteString, Optional<ByteString>> ranges = new TreeMap<>(ORDER);

  /**
   * Converts an etcd API range end to an exclusive end, which is empty if unbounded.
   *
   * @param end empty for a single key, or one zero byte for no upper bound
   */
  private static Optional<ByteString> behind(ByteString key, ByteString end) {
    if (end.equals(ZERO)) {
      return Optional.empty();
    }
    return Optional.of(end.isEmpty() ? key.concat(ZERO) : end);
  }

  /** Adds a range. An empty or inverted range is ignored. */
  void add(ByteString key, ByteString end) {
    Optional<ByteString> to = behind(key, end);
    if (to.isPresent() && ORDER.compare(to.get(), key) <= 0) {
      return;
    }
    ByteString from = key;
    Map.Entry<ByteString, Optional<ByteString>> before = ranges.floorEntry(key);
    if (before != null && reaches(before.getValue(), key)) {
      from = before.getKey();
      to = later(to, before.getValue());
    }
    Map.Entry<ByteString, Optional<ByteString>> next = ranges.ceilingEntry(from);
    while (next != null && reaches(to, next.getKey())) {
      to = later(to, next.getValue());
      ranges.remove(next.getKey());
      next = ranges.ceilingEntry(from);
    }
    ranges.put(from, to);
  }

  private static boolean reaches(Optional<ByteString> end, ByteString key) {
    return end.isEmpty() || ORDER.compare(end.get(), key) >= 0;
  }

  private static Optional<ByteString> later(Optional<ByteString> one, Optional<ByteString> other) {
    return one.isPresent() && reaches(other, one.get()) ? other : one;
  }

  /** Whether the set contains a whole range. For an empty range, tests only its start key. */
  boolean cover(ByteString key, ByteString end) {
    Optional<ByteString> to = behind(key, end);
    ByteString least = key.concat(ZERO);
    if (to.isPresent() && ORDER.compare(to.get(), least) < 0) {
      to = Optional.of(least);
    }
    Map.Entry<ByteString, Optional<ByteString>> found = ranges.floorEntry(key);
    return found != null
        && (found.getValue().isEmpty() || (to.isPresent() && reaches(found.getValue(), to.get())));
  }

  /** Returns the first part of a range that the set contains. */
  Optional<KeyRange> firstPartOf(KeyRange range) {
    ByteString from = range.from().map(key -> ByteString.copyFrom(key.bytes())).orElse(ZERO);
    ByteString start = cover(from, ByteString.EMPTY) ? from : ranges.higherKey(from);
    if (start == null) {
      return Optional.empty();
    }
    Optional<Key> end =
        endBehind(start).map(KeyRanges::bound).filter(range::endsBehind).or(range::to);
    return Optional.of(new KeyRange(Optional.of(bound(start)), end)).filter(it -> !it.isEmpty());
  }

  /** Cutting a bound behind the longest key changes no comparison with a key. */
  private static Key bound(ByteString bytes) {
    return Key.bound(bytes.substring(0, Math.min(bytes.size(), Key.MAX_BYTES + 1)).toByteArray());
  }

  /**
   * Returns the exclusive end of the range that contains a key. The key must be in the set.
   *
   * @return empty if the range has no upper bound
   */
  Optional<ByteString> endBehind(ByteString key) {
    return ranges.floorEntry(key).getValue();
  }
}
