package sys.storage.harness.linearizability.order;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.Footprint;
import sys.storage.harness.linearizability.model.Model;

/**
 * Decides histories of a queue in which each element is enqueued only once, in O(n log n) time. The
 * method is from Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs" (2013).
 * This class adds operations with unknown outcomes. It also constructs the order, so that the
 * verdict can be verified.
 *
 * <p>A linearization stays legal when it is restricted to the operations on some of the elements. A
 * few elements that cannot be ordered therefore refute the whole history. The violations are:
 *
 * <ul>
 *   <li>An element is dequeued twice, before it was enqueued, or without being enqueued.
 *   <li>One element overtakes another; see {@link QueueOrder}.
 *   <li>A dequeue finds the queue empty, although at every moment between its call and its return
 *       some element is certainly present (enqueued before that moment and dequeued after it).
 * </ul>
 *
 * <p>Without these violations, each empty dequeue is placed at a moment when no element is
 * certainly present. Every element then belongs entirely before or entirely after that moment. No
 * element overtakes another, so the elements between two such moments can be ordered separately.
 *
 * <p>An unknown enqueue is omitted if its element was never dequeued, because everything stays
 * legal without that element. An unknown dequeue may take effect at any time after its call, or
 * never. Unknown dequeues are matched with the elements that no known dequeue returned: the dequeue
 * called first gets the element whose enqueue returned first, and so on.
 *
 * <p>No other matching explains more histories. Take elements a and b, where a's enqueue returned
 * first, and a matching that gives a the later-called dequeue, or none. Swap their dequeues. a's
 * enqueue precedes everything that b's enqueue precedes, and a's late dequeue caused no conflict,
 * so b's causes none. The set of moments at which a or b is certainly present (from the return of
 * its enqueue to the call of its dequeue) does not grow.
 */
public final class DistinctElements<S, I, O> {

  private final Model<S, I, O> model;
  private final List<Operation<I, O>> operations;
  private final Timeline timeline;

  /** This field and the next three identify operations by their index in {@link #operations}. */
  private final Map<Object, Integer> enqueues = new LinkedHashMap<>();

  private final Map<Object, List<Integer>> dequeues = new LinkedHashMap<>();
  private final List<Integer> unknownDequeues = new ArrayList<>();
  private final List<Integer> empties = new ArrayList<>();

  private final List<QueueElement<I, O>> elements = new ArrayList<>();

  private DistinctElements(Model<S, I, O> model, List<Operation<I, O>> operations) {
    this.model = model;
    this.operations = operations;
    this.timeline = new Timeline(operations);
  }

  /**
   * Decides a partition, if this method applies to it.
   *
   * @param operations the operations of one partition, sorted by call time
   */
  public static <S, I, O> Proposal<I, O> propose(
      Model<S, I, O> model, List<Operation<I, O>> operations) {
    for (Operation<I, O> operation : operations) {
      if (!(model.footprint(operation.input(), operation.output()) instanceof Footprint.OfQueue)) {
        return new Proposal.NotApplicable<>();
      }
    }
    return new DistinctElements<>(model, operations).propose();
  }

  private Proposal<I, O> propose() {
    if (!areDistinct()) {
      return new Proposal.NotApplicable<>();
    }
    return takenOutWrongly().or(this::overtaken).orElseGet(this::betweenEmpties);
  }

  private boolean areDistinct() {
    for (int i = 0; i < operations.size(); i++) {
      Operation<I, O> operation = operations.get(i);
      if (operation.outcome() instanceof Outcome.Fail<O>) {
        continue;
      }
      if (model.footprint(operation.input(), operation.output())
          instanceof Footprint.OfQueue footprint) {
        switch (footprint) {
          case Footprint.Enqueues(Object element) -> {
            if (enqueues.putIfAbsent(element, i) != null) {
              return false;
            }
          }
          case Footprint.Dequeues(Object element) ->
              dequeues.computeIfAbsent(element, unused -> new ArrayList<>()).add(i);
          case Footprint.DequeuesSomething unused -> unknownDequeues.add(i);
          case Footprint.FindsNothing unused -> empties.add(i);
        }
      }
    }
    return true;
  }

  /**
   * Fills {@link #elements}. Returns a conflict if an element is dequeued twice, too early, or
   * without an enqueue.
   */
  private Optional<Proposal<I, O>> takenOutWrongly() {
    for (var entry : dequeues.entrySet()) {
      List<Integer> takers = entry.getValue();
      Integer enqueue = enqueues.get(entry.getKey());
      if (enqueue == null) {
        return conflict(takers.subList(0, 1));
      }
      if (takers.size() > 1) {
        return conflict(List.of(enqueue, takers.get(0), takers.get(1)));
      }
      int dequeue = takers.getFirst();
      QueueElement<I, O> element =
          staying(enqueue)
              .takenOut(operations.get(dequeue), timeline.call(dequeue), timeline.end(dequeue));
      if (element.isTooEarly()) {
        return conflict(List.of(enqueue, dequeue));
      }
      elements.add(element);
    }
    List<QueueElement<I, O>> rest = new ArrayList<>();
    for (var entry : enqueues.entrySet()) {
      if (!dequeues.containsKey(entry.getKey()) && operations.get(entry.getValue()).isOk()) {
        rest.add(staying(entry.getValue()));
      }
    }
    rest.sort(Comparator.comparingInt(QueueElement::enqueueReturn));
    for (int i = 0; i < rest.size(); i++) {
      if (i < unknownDequeues.size()) {
        int dequeue = unknownDequeues.get(i);
        elements.add(
            rest.get(i).takenOut(operations.get(dequeue), timeline.call(dequeue), Timeline.NEVER));
      } else {
        elements.add(rest.get(i));
      }
    }
    return Optional.empty();
  }

  private QueueElement<I, O> staying(int enqueue) {
    return QueueElement.staying(
        operations.get(enqueue), timeline.call(enqueue), timeline.end(enqueue));
  }

  private Optional<Proposal<I, O>> overtaken() {
    return QueueOrder.of(elements)
            instanceof QueueOrder.Result.Overtaken<I, O>(var first, var second)
        ? Optional.of(conflict(List.of(first, second), List.of()))
        : Optional.empty();
  }

  /**
   * Places each empty dequeue at a moment when the queue can be empty, and orders the elements
   * between those moments.
   */
  private Proposal<I, O> betweenEmpties() {
    int[] quiet = quietMoments();
    TreeMap<Integer, List<Operation<I, O>>> findNothing = new TreeMap<>();
    for (int empty : empties) {
      int moment = quiet[timeline.call(empty)];
      if (moment >= timeline.end(empty)) {
        return conflict(
            surelyThere(timeline.call(empty), timeline.end(empty)), List.of(operations.get(empty)));
      }
      findNothing.computeIfAbsent(moment, unused -> new ArrayList<>()).add(operations.get(empty));
    }
    TreeMap<Integer, List<QueueElement<I, O>>> passages = new TreeMap<>();
    for (QueueElement<I, O> element : elements) {
      Integer next = findNothing.ceilingKey(element.lastCall());
      passages
          .computeIfAbsent(next == null ? Timeline.NEVER : next, unused -> new ArrayList<>())
          .add(element);
    }
    findNothing.keySet().forEach(moment -> passages.putIfAbsent(moment, List.of()));
    List<Operation<I, O>> order = new ArrayList<>(operations.size());
    passages.forEach((moment, passing) -> {
      if (QueueOrder.of(passing) instanceof QueueOrder.Result.Order<I, O>(var part)) {
        order.addAll(part);
      }
      order.addAll(findNothing.getOrDefault(moment, List.of()));
    });
    // This check should never fail. If it does, the search decides the partition.
    return OrderCheck.fault(model, operations, order)
        .<Proposal<I, O>>map(Proposal.Refuted::new)
        .orElseGet(() -> new Proposal.Order<>(order));
  }

  /** For each position, finds the first one at or after it where the queue can be empty. */
  private int[] quietMoments() {
    int[] change = new int[timeline.length() + 1];
    for (QueueElement<I, O> element : elements) {
      if (element.enqueueReturn() < element.dequeueCall()) {
        change[element.enqueueReturn()]++;
        change[Math.min(element.dequeueCall(), timeline.length())]--;
      }
    }
    int[] quiet = new int[timeline.length()];
    int present = 0;
    for (int place = 0; place < quiet.length; place++) {
      present += change[place];
      quiet[place] = present == 0 ? place : Timeline.NEVER;
    }
    for (int place = quiet.length - 2; place >= 0; place--) {
      quiet[place] = Math.min(quiet[place], quiet[place + 1]);
    }
    return quiet;
  }

  /**
   * Returns the fewest elements such that, at each position in the range, one of them is certainly
   * in the queue.
   */
  private List<QueueElement<I, O>> surelyThere(int from, int to) {
    List<QueueElement<I, O>> chain = new ArrayList<>();
    int at = from;
    while (at < to) {
      int place = at;
      QueueElement<I, O> longest =
          elements.stream()
              .filter(element -> element.enqueueReturn() <= place)
              .max(Comparator.comparingInt(QueueElement::dequeueCall))
              .orElseThrow();
      chain.add(longest);
      at = longest.dequeueCall();
    }
    return chain;
  }

  private Optional<Proposal<I, O>> conflict(List<Integer> numbers) {
    return Optional.of(
        new Proposal.Conflict<>(numbers.stream().sorted().map(operations::get).toList()));
  }

  /**
   * Builds a conflict from these elements and operations. If an unknown dequeue may have removed
   * one of the elements, the conflict also includes all unknown dequeues, and the elements that are
   * matched with them first.
   */
  private Proposal<I, O> conflict(
      List<QueueElement<I, O>> few, List<Operation<I, O>> moreOperations) {
    int claim =
        few.stream()
            .filter(element -> !element.answered())
            .mapToInt(QueueElement::enqueueReturn)
            .max()
            .orElse(-1);
    Set<Operation<I, O>> conflict = new LinkedHashSet<>(moreOperations);
    if (claim >= 0) {
      unknownDequeues.forEach(number -> conflict.add(operations.get(number)));
    }
    for (QueueElement<I, O> element : elements) {
      boolean claims = !element.answered() && element.enqueueReturn() <= claim;
      if (claims || few.contains(element)) {
        conflict.add(element.enqueue());
        element.dequeue().ifPresent(conflict::add);
      }
    }
    return new Proposal.Conflict<>(operations.stream().filter(conflict::contains).toList());
  }
}
