package sys.storage.harness.linearizability.counterexample;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.model.Footprint;
import sys.storage.harness.linearizability.model.Model;

/**
 * Tracks which operations the minimizer may drop, and which others must be dropped with them.
 * Operations and values are represented by numbers, because comparing the operations themselves
 * dominated the running time.
 *
 * <p>Dropping is sound: a linearizable history stays linearizable after a drop. An operation that
 * could not be dropped once can therefore never be dropped later, which {@link #keep} records.
 */
final class Drops {

  private final List<Footprint> footprints = new ArrayList<>();
  private final Map<Object, Integer> numbers = new HashMap<>();

  /** For each value, the operations that read it. */
  private final List<List<Integer>> readers = new ArrayList<>();

  /** For each queue element, the operations that enqueue or dequeue it. */
  private final Map<Object, BitSet> passing = new HashMap<>();

  private final BitSet observers = new BitSet();
  private final BitSet left = new BitSet();
  private final BitSet kept = new BitSet();

  /** The values whose readers cannot be dropped. Their writers cannot be dropped either. */
  private final BitSet keptValues = new BitSet();

  private boolean opaque;

  <S, I, O> Drops(Model<S, I, O> model, List<Operation<I, O>> operations) {
    for (Operation<I, O> operation : operations) {
      int index = footprints.size();
      Footprint footprint = model.footprint(operation.input(), operation.output());
      footprints.add(footprint);
      switch (footprint) {
        case Footprint.Reads(Object value) -> readers(value).add(index);
        case Footprint.Updates(Object value, var unused) -> readers(value).add(index);
        case Footprint.Observes unused -> observers.set(index);
        case Footprint.Enqueues(Object element) -> passing(element).set(index);
        case Footprint.Dequeues(Object element) -> passing(element).set(index);
        case Footprint.Anything unused -> opaque = true;
        case Footprint.Writes unused -> {}
        case Footprint.DequeuesSomething unused -> {}
        case Footprint.FindsNothing unused -> {}
      }
    }
    left.set(0, operations.size());
  }

  /** Returns the operations that have not been dropped. */
  BitSet left() {
    return left;
  }

  void drop(BitSet operations) {
    left.andNot(operations);
  }

  /** Returns the operations in the index range [from, to) that may still be droppable. */
  List<Integer> candidates(int from, int to) {
    List<Integer> candidates = new ArrayList<>();
    for (int i = left.nextSetBit(from); i >= 0 && i < to; i = left.nextSetBit(i + 1)) {
      if (!kept.get(i) && mayGo(footprints.get(i))) {
        candidates.add(i);
      }
    }
    return candidates;
  }

  private boolean mayGo(Footprint footprint) {
    return switch (footprint) {
      case Footprint.Reads unused -> true;
      case Footprint.Observes unused -> true;
      case Footprint.FindsNothing unused -> true;
      case Footprint.Enqueues unused -> true;
      case Footprint.Dequeues unused -> true;
      case Footprint.DequeuesSomething unused -> allIsTakenOut();
      case Footprint.Writes(Object value) -> !opaque && !keptValues.get(number(value));
      case Footprint.Updates(var unused, Object value) -> !opaque && !keptValues.get(number(value));
      case Footprint.Anything unused -> false;
    };
  }

  /** Returns whether dequeues with a known outcome remove every enqueued element. */
  private boolean allIsTakenOut() {
    return passing.values().stream().allMatch(this::isTakenOut);
  }

  private boolean isTakenOut(BitSet operations) {
    int more = 0;
    for (int i = operations.nextSetBit(0); i >= 0; i = operations.nextSetBit(i + 1)) {
      if (left.get(i)) {
        more += footprints.get(i) instanceof Footprint.Enqueues ? 1 : -1;
      }
    }
    return more <= 0;
  }

  /** Returns these operations, plus all operations that must be dropped with them. */
  BitSet withAllThatDepends(List<Integer> operations) {
    BitSet group = new BitSet();
    BitSet values = new BitSet();
    for (int operation : operations) {
      group.set(operation);
      switch (footprints.get(operation)) {
        case Footprint.Enqueues(Object element) -> group.or(passing(element));
        case Footprint.Dequeues(Object element) -> group.or(passing(element));
        case Footprint.Writes(Object value) -> addReaders(number(value), values, group);
        case Footprint.Updates(var unused, Object value) ->
            addReaders(number(value), values, group);
        case Footprint.Reads unused -> {}
        case Footprint.Observes unused -> {}
        case Footprint.FindsNothing unused -> {}
        case Footprint.DequeuesSomething unused -> {}
        case Footprint.Anything unused -> {}
      }
    }
    group.and(left);
    return group;
  }

  /** Returns the operations that depend on the value that this operation wrote. */
  BitSet readersOf(int operation) {
    BitSet group = new BitSet();
    written(operation).ifPresent(value -> addReaders(value, new BitSet(), group));
    group.and(left);
    return group;
  }

  /** Adds the readers of a value and, transitively, the readers of the values they wrote. */
  private void addReaders(int value, BitSet seen, BitSet group) {
    // An observer may have seen any value, including this one.
    group.or(observers);
    var open = new ArrayDeque<Integer>();
    open.add(value);
    while (!open.isEmpty()) {
      int next = open.remove();
      if (seen.get(next)) {
        continue;
      }
      seen.set(next);
      for (int reader : readers.get(next)) {
        if (left.get(reader)) {
          group.set(reader);
          if (footprints.get(reader) instanceof Footprint.Updates(var unused, Object written)) {
            open.add(number(written));
          }
        }
      }
    }
  }

  /** Records that the operation cannot be dropped, now or later. */
  void keep(int operation) {
    kept.set(operation);
  }

  /**
   * Records that the readers of the value this operation wrote cannot be dropped. No writer of that
   * value can then be dropped, nor any writer of a value from which updates lead to it.
   */
  void keepReadersOf(int operation) {
    var open = new ArrayDeque<Integer>();
    written(operation).ifPresent(open::add);
    Map<Integer, List<Integer>> origins = origins();
    while (!open.isEmpty()) {
      int value = open.remove();
      if (!keptValues.get(value)) {
        keptValues.set(value);
        open.addAll(origins.getOrDefault(value, List.of()));
      }
    }
  }

  /** Maps each value to the values that an update replaced with it. */
  private Map<Integer, List<Integer>> origins() {
    Map<Integer, List<Integer>> origins = new HashMap<>();
    for (int i = left.nextSetBit(0); i >= 0; i = left.nextSetBit(i + 1)) {
      if (footprints.get(i) instanceof Footprint.Updates(Object read, Object written)) {
        origins.computeIfAbsent(number(written), unused -> new ArrayList<>()).add(number(read));
      }
    }
    return origins;
  }

  private OptionalInt written(int operation) {
    return switch (footprints.get(operation)) {
      case Footprint.Writes(Object value) -> OptionalInt.of(number(value));
      case Footprint.Updates(var unused, Object value) -> OptionalInt.of(number(value));
      case Footprint.Reads unused -> OptionalInt.empty();
      case Footprint.Observes unused -> OptionalInt.empty();
      case Footprint.OfQueue unused -> OptionalInt.empty();
      case Footprint.Anything unused -> OptionalInt.empty();
    };
  }

  private int number(Object value) {
    return numbers.computeIfAbsent(
        value,
        unused -> {
          readers.add(new ArrayList<>());
          return readers.size() - 1;
        });
  }

  private List<Integer> readers(Object value) {
    return readers.get(number(value));
  }

  private BitSet passing(Object element) {
    return passing.computeIfAbsent(element, unused -> new BitSet());
  }
}
