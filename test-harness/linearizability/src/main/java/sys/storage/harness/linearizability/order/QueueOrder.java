package sys.storage.harness.linearizability.order;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import sys.storage.harness.linearizability.history.Operation;

/**
 * Computes the order in which elements pass through a queue. Requires that no element is dequeued
 * before it is enqueued.
 *
 * <p>Element b must precede element a if b's enqueue precedes a's enqueue, or if b's dequeue
 * precedes a's dequeue or a's enqueue. So a may be next exactly when two conditions hold. Its
 * enqueue is called before any operation on another remaining element returns. Its dequeue is
 * called before any other remaining dequeue returns. Each element then gets the earliest
 * linearization points that its calls and the preceding elements allow.
 *
 * <p>If no element may be next, let a be the element whose enqueue returns first, and b the one
 * whose dequeue returns first. b meets the condition on its dequeue, so it must fail the condition
 * on its enqueue: b's enqueue is called after a's has returned. a meets the condition on its
 * enqueue, so a's dequeue is called after b's has returned. Thus a is enqueued before b and
 * dequeued after b, and these two elements alone are a violation. A queue without empty dequeues
 * has no other violations (Henzinger, Sezgin, Vafeiadis, "Aspect-oriented linearizability proofs",
 * 2013).
 */
final class QueueOrder<I, O> {

  /** Either a valid order, or two elements that violate FIFO order. */
  sealed interface Result<I, O> {

    /** All enqueues and dequeues, in a valid order. */
    record Order<I, O>(List<Operation<I, O>> order) implements Result<I, O> {}

    /** {@code first} is enqueued before {@code second}, but dequeued after it. */
    record Overtaken<I, O>(QueueElement<I, O> first, QueueElement<I, O> second)
        implements Result<I, O> {}
  }

  private final List<QueueElement<I, O>> elements;
  private final Ascending enqueueCalls;
  private final Ascending enqueueReturns;
  private final Ascending dequeueCalls;
  private final Ascending dequeueReturns;
  private final boolean[] passed;

  /** For each element, how many of its two calls meet the condition for being next. */
  private final byte[] free;

  private QueueOrder(List<QueueElement<I, O>> elements) {
    this.elements = elements;
    enqueueCalls = new Ascending(QueueElement::enqueueCall);
    enqueueReturns = new Ascending(QueueElement::enqueueReturn);
    dequeueCalls = new Ascending(QueueElement::dequeueCall);
    dequeueReturns = new Ascending(QueueElement::dequeueReturn);
    passed = new boolean[elements.size()];
    free = new byte[elements.size()];
  }

  /**
   * Orders the elements, or finds two that violate FIFO order.
   *
   * @param elements elements for which {@link QueueElement#isTooEarly} is false
   */
  static <I, O> Result<I, O> of(List<QueueElement<I, O>> elements) {
    return new QueueOrder<>(elements).result();
  }

  private Result<I, O> result() {
    var next = new ArrayDeque<Integer>();
    List<QueueElement<I, O>> sequence = new ArrayList<>(elements.size());
    while (sequence.size() < elements.size()) {
      int firstEnqueued = enqueueReturns.first();
      int firstDequeued = dequeueReturns.first();
      int dequeued = elements.get(firstDequeued).dequeueReturn();
      int either = Math.min(elements.get(firstEnqueued).enqueueReturn(), dequeued);
      enqueueCalls.release(either, next);
      dequeueCalls.release(dequeued, next);
      if (next.isEmpty()) {
        return new Result.Overtaken<>(elements.get(firstEnqueued), elements.get(firstDequeued));
      }
      while (!next.isEmpty()) {
        int element = next.remove();
        passed[element] = true;
        sequence.add(elements.get(element));
      }
    }
    return new Result.Order<>(points(sequence));
  }

  /**
   * Orders the operations by their earliest possible linearization points. Ties follow the order of
   * the elements, with each enqueue before its dequeue.
   */
  private static <I, O> List<Operation<I, O>> points(List<QueueElement<I, O>> sequence) {
    int count = sequence.size();
    long[] points = new long[2 * count];
    int length = 0;
    long enqueued = 0;
    long dequeued = 0;
    for (int i = 0; i < count; i++) {
      QueueElement<I, O> element = sequence.get(i);
      enqueued = Math.max(enqueued, element.enqueueCall());
      points[length++] = enqueued << 32 | 2L * i;
      if (element.dequeue().isPresent()) {
        dequeued = Math.max(dequeued, Math.max(enqueued, element.dequeueCall()));
        points[length++] = dequeued << 32 | 2L * i + 1;
      }
    }
    Arrays.sort(points, 0, length);
    List<Operation<I, O>> order = new ArrayList<>(length);
    for (int at = 0; at < length; at++) {
      int which = (int) points[at];
      QueueElement<I, O> element = sequence.get(which / 2);
      order.add(which % 2 == 0 ? element.enqueue() : element.dequeue().orElseThrow());
    }
    return order;
  }

  /** A cursor over the elements, sorted by one of their four timeline positions. */
  private final class Ascending {
    private final ToIntFunction<QueueElement<I, O>> place;
    private final int[] sorted;
    private int at;

    Ascending(ToIntFunction<QueueElement<I, O>> place) {
      this.place = place;
      var order = new Integer[elements.size()];
      Arrays.setAll(order, i -> i);
      Arrays.sort(order, Comparator.comparingInt(i -> place.applyAsInt(elements.get(i))));
      sorted = Arrays.stream(order).mapToInt(Integer::intValue).toArray();
    }

    /** Returns the first element that is not yet ordered. At least one must remain. */
    int first() {
      while (passed[sorted[at]]) {
        at++;
      }
      return sorted[at];
    }

    /**
     * Releases this call of each element that has it at or before {@code upTo}. Adds an element to
     * {@code next} once both of its calls are released.
     */
    void release(int upTo, ArrayDeque<Integer> next) {
      while (at < sorted.length && place.applyAsInt(elements.get(sorted[at])) <= upTo) {
        int element = sorted[at++];
        if (++free[element] == 2) {
          next.add(element);
        }
      }
    }
  }
}
