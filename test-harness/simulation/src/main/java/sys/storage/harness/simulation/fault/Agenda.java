package sys.storage.harness.simulation.fault;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import sys.storage.harness.simulation.script.Step;

/** Faults scheduled for later. Their steps depend on the cluster's state when they are due. */
final class Agenda {

  private record Item(long atNanos, long number, Supplier<List<Step>> steps) {}

  private final PriorityQueue<Item> items =
      new PriorityQueue<>(Comparator.comparingLong(Item::atNanos).thenComparingLong(Item::number));
  private long number;
  private long reachedNanos;

  /**
   * Sets the time for which faults are being chosen. The simulation may not have reached it yet.
   */
  void reach(long nanos) {
    reachedNanos = nanos;
  }

  /** See {@link #reach}. */
  long reachedNanos() {
    return reachedNanos;
  }

  void add(long atNanos, Supplier<List<Step>> steps) {
    items.add(new Item(atNanos, number++, steps));
  }

  /** When the next item is due, or {@link Long#MAX_VALUE} if there is none. */
  long nextNanos() {
    return items.isEmpty() ? Long.MAX_VALUE : items.element().atNanos;
  }

  /** When the last scheduled item is due, or 0 (a time in the past) if there is none. */
  long lastNanos() {
    return items.stream().mapToLong(Item::atNanos).max().orElse(0);
  }

  /** Removes the next item and computes its steps. */
  List<Step> next() {
    return items.remove().steps.get();
  }
}
