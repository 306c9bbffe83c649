package sys.storage.raft.engine.state.keyspace.history;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches small events by their position in one history, because all watch streams read the same
 * changes at about the same time. A position is never reused. Thread-safe.
 */
public final class RecentEvents {

  /** A prime number, so that consecutive changes of equal size get different slots. */
  private static final int SLOTS = 509;

  private static final int MAX_EVENT_BYTES = 1 << 10;

  private record Slot(long position, boolean withBefore, ChangeEvent event) {}

  private final AtomicReferenceArray<Slot> slots = new AtomicReferenceArray<>(SLOTS);

  public @Nullable ChangeEvent find(long position, boolean withBefore) {
    Slot slot = slots.get(index(position));
    return slot != null && slot.position() == position && slot.withBefore() == withBefore
        ? slot.event()
        : null;
  }

  public void keep(long position, boolean withBefore, ChangeEvent event) {
    if (event.bytes() <= MAX_EVENT_BYTES) {
      slots.set(index(position), new Slot(position, withBefore, event));
    }
  }

  private static int index(long position) {
    return (int) (position % SLOTS);
  }
}
