package sys.storage.raft.engine.state.read;

import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;

/**
 * One page of a range, in key order.
 *
 * @param resumeAfter the key after which to continue, at the same revision; empty if no keys remain
 */
public record RangePage(List<KeyValue> items, Optional<Key> resumeAfter) {

  /** A page ends early once its keys and values reach this size. */
  public static final int MAX_BYTES = 1 << 20;

  public RangePage {
    items = List.copyOf(items);
  }

  /** Size of all keys and values; not much more than {@link #MAX_BYTES}. */
  public int bytes() {
    return items.stream().mapToInt(KeyValue::bytes).sum();
  }

  /** Whether further keys may follow. */
  public boolean more() {
    return resumeAfter.isPresent();
  }
}
