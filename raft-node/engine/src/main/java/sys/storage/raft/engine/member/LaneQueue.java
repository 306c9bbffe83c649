package sys.storage.raft.engine.member;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/**
 * The queue of a lane, which takes all items at once. Adding never blocks, because the event loop
 * must keep running for a leader to notice that its disk hangs. The queue needs no bound, because
 * the core limits how much work it hands out. Thread-safe.
 */
final class LaneQueue<T> {

  private final Lane lane;
  private List<T> items = new ArrayList<>();

  /**
   * @param lane {@link Lane#help} is called on it for each added item
   */
  LaneQueue(Lane lane) {
    this.lane = lane;
  }

  void add(T item) {
    synchronized (this) {
      items.add(item);
    }
    lane.help();
  }

  /** Returns items to the head of the queue. Only the thread that holds the lane may call this. */
  synchronized void putBack(List<T> unfinished) {
    items.addAll(0, unfinished);
  }

  synchronized List<T> takeAll() {
    List<T> all = items;
    items = new ArrayList<>();
    return all;
  }

  /** No item can be added between the test and the removal. */
  synchronized List<T> takeAllIf(BooleanSupplier condition) {
    return condition.getAsBoolean() ? takeAll() : List.of();
  }

  /** Sums the weights of the queued items. */
  synchronized int sum(ToIntFunction<T> weight) {
    int sum = 0;
    for (T item : items) {
      sum += weight.applyAsInt(item);
    }
    return sum;
  }

  synchronized int size() {
    return items.size();
  }

  /** See {@link Work#restNanos}. */
  synchronized long restNanos() {
    return items.isEmpty() ? Work.UNTIL_WOKEN : 0;
  }
}
