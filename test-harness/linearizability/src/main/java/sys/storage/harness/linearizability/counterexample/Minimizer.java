package sys.storage.harness.linearizability.counterexample;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.model.Footprint;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.search.Limits;
import sys.storage.harness.linearizability.search.Reduction;
import sys.storage.harness.linearizability.search.Search;
import sys.storage.harness.linearizability.search.SearchResult;
import sys.storage.harness.linearizability.verdict.Counterexample;

/**
 * Shrinks a non-linearizable partition to a small counterexample. Every step is sound: if the
 * original operations were linearizable, the remaining ones would be too. A violation in the
 * remaining operations therefore proves a violation in the original. The steps are:
 *
 * <ul>
 *   <li>Cut off the end. Operations that return after the cut get an unknown outcome, and those
 *       called after it are dropped. The shortest violating prefix is found by doubling and then
 *       bisecting, starting from the point that the search reached.
 *   <li>Cut off the beginning at a write whose result does not depend on the previous state. The
 *       write itself stays, because it defines the starting state. Operations concurrent with the
 *       write may have come before or after it. Such reads are therefore dropped, and such updates
 *       get an unknown outcome.
 *   <li>Drop an operation that never changes the state. Any valid order stays valid without it.
 *   <li>Drop a write together with all operations that read its value and, transitively, the
 *       readers of what those wrote. In any valid order, this removes everything between that write
 *       and the next one. No write is dropped if some operation uses the state in a way that its
 *       footprint does not describe.
 *   <li>Drop a queue element together with all its enqueues and dequeues. The other elements pass
 *       through the queue as before. A dequeue with an unknown outcome can be dropped once known
 *       dequeues remove every enqueued element, because it then finds the queue empty.
 * </ul>
 *
 * <p>Unless a limit is reached first, the result is 1-minimal: none of these steps can be applied
 * again.
 */
public final class Minimizer<S, I, O> {

  private final Model<S, I, O> model;
  private final Limits limits;
  private final long deadlineNanos;
  private boolean complete = true;

  /**
   * Creates a minimizer. Its time limit starts now.
   *
   * @param limits the limits of each search; {@code limits.millis()} also limits the total time
   */
  public Minimizer(Model<S, I, O> model, Limits limits) {
    this.model = model;
    this.limits = limits;
    this.deadlineNanos = System.nanoTime() + limits.millis() * 1_000_000;
  }

  /**
   * Returns a small counterexample.
   *
   * @param operations non-linearizable operations of one partition, sorted by call time
   * @param returned how many returns are known to be linearizable; see {@link
   *     SearchResult.Progress#returned}
   * @param of the number of operations in the partition
   */
  public Counterexample<I, O> minimize(List<Operation<I, O>> operations, int returned, int of) {
    List<Operation<I, O>> rest = shortestPrefix(operations, returned);
    Optional<Operation<I, O>> start = latestStart(rest);
    if (start.isPresent()) {
      rest = from(start.get(), rest);
    }
    rest = dropAllThatMayGo(rest, start);
    return new Counterexample<>(List.copyOf(rest), complete, of);
  }

  private List<Operation<I, O>> shortestPrefix(List<Operation<I, O>> operations, int returned) {
    long[] returns =
        operations.stream()
            .filter(Operation::isOk)
            .mapToLong(Operation::returnTime)
            .sorted()
            .toArray();
    int legal = returned;
    int illegal = returns.length;
    for (int step = 1; illegal - legal > 1 && legal + step < illegal; step *= 2) {
      if (isViolation(prefix(operations, returns, legal + step))) {
        illegal = legal + step;
        break;
      }
      legal += step;
    }
    while (illegal - legal > 1) {
      int middle = (legal + illegal) >>> 1;
      if (isViolation(prefix(operations, returns, middle))) {
        illegal = middle;
      } else {
        legal = middle;
      }
    }
    return prefix(operations, returns, illegal);
  }

  /** Returns the history up to the time of the {@code count}-th return. */
  private List<Operation<I, O>> prefix(
      List<Operation<I, O>> operations, long[] returns, int count) {
    if (count == returns.length) {
      return operations;
    }
    long end = returns[count - 1];
    List<Operation<I, O>> prefix = new ArrayList<>();
    for (Operation<I, O> operation : operations) {
      if (operation.callTime() <= end) {
        prefix.add(
            operation.isOk() && operation.returnTime() > end
                ? operation.forgotten("open at the cut")
                : operation);
      }
    }
    return prefix;
  }

  /**
   * Finds the latest write at which the history can start and still be a violation. Bisection works
   * because a violation that is visible from a later write is also visible from an earlier one.
   */
  private Optional<Operation<I, O>> latestStart(List<Operation<I, O>> operations) {
    List<Operation<I, O>> writes =
        operations.stream()
            .filter(operation -> operation.isOk() && footprint(operation).overwrites())
            .toList();
    int shows = -1;
    int hidden = writes.size();
    while (hidden - shows > 1 && isInTime()) {
      int middle = (shows + hidden) >>> 1;
      if (isViolation(from(writes.get(middle), operations))) {
        shows = middle;
      } else {
        hidden = middle;
      }
    }
    return shows < 0 ? Optional.empty() : Optional.of(writes.get(shows));
  }

  private List<Operation<I, O>> from(Operation<I, O> write, List<Operation<I, O>> operations) {
    List<Operation<I, O>> later = new ArrayList<>();
    for (Operation<I, O> operation : operations) {
      boolean before = operation.isOk() && operation.returnTime() < write.callTime();
      boolean after = operation.callTime() > write.returnTime();
      if (after || operation.id() == write.id() || (!before && footprint(operation).overwrites())) {
        later.add(operation);
      } else if (!before && !footprint(operation).readOnly()) {
        later.add(operation.isOk() ? operation.forgotten("open at the cut") : operation);
      }
    }
    return later;
  }

  private Footprint footprint(Operation<I, O> operation) {
    return model.footprint(operation.input(), operation.output());
  }

  /**
   * Drops all droppable operations, in chunks that are as large as possible. The number of searches
   * grows with the number of operations that must stay, and with the logarithm of the others.
   */
  private List<Operation<I, O>> dropAllThatMayGo(
      List<Operation<I, O>> operations, Optional<Operation<I, O>> start) {
    var drops = new Drops(model, operations);
    start.ifPresent(write -> drops.keep(operations.indexOf(write)));
    int before;
    do {
      before = drops.left().cardinality();
      drop(operations, drops, 0, operations.size());
      // A drop may have made a dequeue with an unknown outcome droppable, so repeat.
    } while (drops.left().cardinality() < before && isInTime());
    return picked(operations, drops.left());
  }

  private void drop(List<Operation<I, O>> operations, Drops drops, int from, int to) {
    List<Integer> candidates = drops.candidates(from, to);
    if (candidates.isEmpty() || !isInTime()) {
      return;
    }
    if (isDropped(operations, drops, drops.withAllThatDepends(candidates))) {
      return;
    }
    if (candidates.size() == 1) {
      dropReadersOrKeep(operations, drops, candidates.getFirst());
      return;
    }
    // Try the later calls first, because most of them are unrelated to an earlier violation.
    int middle = candidates.get(candidates.size() / 2);
    drop(operations, drops, middle, to);
    drop(operations, drops, from, middle);
  }

  /**
   * Tries to drop only the readers of a write, and then the write again. Keeps the operation if it
   * has no readers or they cannot be dropped.
   */
  private void dropReadersOrKeep(List<Operation<I, O>> operations, Drops drops, int operation) {
    BitSet readers = drops.readersOf(operation);
    if (readers.isEmpty()) {
      drops.keep(operation);
    } else if (isDropped(operations, drops, readers)) {
      drop(operations, drops, operation, operation + 1);
    } else {
      drops.keep(operation);
      drops.keepReadersOf(operation);
    }
  }

  /** Drops the operations if the rest is still a violation. Returns whether it dropped them. */
  private boolean isDropped(List<Operation<I, O>> operations, Drops drops, BitSet dropped) {
    BitSet rest = (BitSet) drops.left().clone();
    rest.andNot(dropped);
    boolean violation = isViolation(picked(operations, rest));
    if (violation) {
      drops.drop(dropped);
    }
    return violation;
  }

  private static <T> List<T> picked(List<T> all, BitSet some) {
    return some.stream().mapToObj(all::get).toList();
  }

  private boolean isInTime() {
    if (System.nanoTime() < deadlineNanos && !Thread.currentThread().isInterrupted()) {
      return true;
    }
    complete = false;
    return false;
  }

  private boolean isViolation(List<Operation<I, O>> operations) {
    long left = (deadlineNanos - System.nanoTime()) / 1_000_000;
    if (left < 1) {
      complete = false;
      return false;
    }
    var result =
        new Search<>(model, operations, Reduction.all(), limits.withMillis(left), () -> false)
            .run();
    return switch (result) {
      case SearchResult.Exhausted<I, O> unused -> true;
      case SearchResult.Found<I, O> unused -> false;
      case SearchResult.Stopped<I, O> unused -> {
        complete = false;
        yield false;
      }
    };
  }

  /** Returns the operations sorted by call time and then by ID, as the search requires. */
  public static <I, O> List<Operation<I, O>> byCall(List<Operation<I, O>> operations) {
    return operations.stream()
        .sorted(
            Comparator.comparingLong((Operation<I, O> operation) -> operation.callTime())
                .thenComparingLong(Operation::id))
        .toList();
  }
}
