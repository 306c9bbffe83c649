package sys.storage.raft.engine.state.command;

import java.util.Arrays;
import java.util.Optional;

/**
 * A half-open range of keys.
 *
 * @param from the inclusive start; empty if there is no lower bound
 * @param to the exclusive end; empty if there is no upper bound
 */
public record KeyRange(Optional<Key> from, Optional<Key> to) {

  public static final KeyRange ALL = new KeyRange(Optional.empty(), Optional.empty());

  /** Returns the range that contains only this key. */
  public static KeyRange of(Key key) {
    return new KeyRange(Optional.of(key), Optional.of(key.next()));
  }

  /** All keys that begin with these bytes. */
  public static KeyRange withPrefix(Key prefix) {
    byte[] end = prefix.bytes().clone();
    for (int last = end.length - 1; last >= 0; last--) {
      if (end[last] != -1) {
        end[last]++;
        return new KeyRange(Optional.of(prefix), Optional.of(Key.of(Arrays.copyOf(end, last + 1))));
      }
    }
    return new KeyRange(Optional.of(prefix), Optional.empty());
  }

  /** Returns the key of a range that has room for only one key. */
  public Optional<Key> onlyKey() {
    if (from.isEmpty() || to.isEmpty()) {
      return Optional.empty();
    }
    byte[] start = from.get().bytes();
    byte[] end = to.get().bytes();
    boolean adjacent =
        end.length == start.length + 1 && end[start.length] == 0 && to.get().startsWith(start);
    return adjacent ? from : Optional.empty();
  }

  /** Whether the range ends at or before its start. */
  public boolean isEmpty() {
    return from.isPresent() && !endsBehind(from.get());
  }

  public boolean contains(Key key) {
    return startsUpTo(key) && endsBehind(key);
  }

  /** Whether this range has a key from {@code first} to {@code last}, both inclusive. */
  public boolean overlaps(Key first, Key last) {
    return endsBehind(first) && startsUpTo(last);
  }

  /** Whether the start of the range is not greater than a key. */
  public boolean startsUpTo(Key key) {
    return from.isEmpty() || from.get().compareTo(key) <= 0;
  }

  /** Whether the end of the range is greater than a key. */
  public boolean endsBehind(Key key) {
    return to.isEmpty() || key.compareTo(to.get()) < 0;
  }
}
