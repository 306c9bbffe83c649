package sys.storage.harness.linearizability.order;

import java.util.Optional;
import sys.storage.harness.linearizability.history.Operation;

/**
 * A queue element with its enqueue and dequeue. Calls and returns are {@link Timeline} positions.
 *
 * @param dequeue empty if the element stays in the queue. Its dequeue positions are then {@link
 *     Timeline#NEVER}
 * @param answered whether the dequeue is known to have returned this element
 */
record QueueElement<I, O>(
    Operation<I, O> enqueue,
    int enqueueCall,
    int enqueueReturn,
    Optional<Operation<I, O>> dequeue,
    int dequeueCall,
    int dequeueReturn,
    boolean answered) {

  static <I, O> QueueElement<I, O> staying(
      Operation<I, O> enqueue, int enqueueCall, int enqueueReturn) {
    return new QueueElement<>(
        enqueue,
        enqueueCall,
        enqueueReturn,
        Optional.empty(),
        Timeline.NEVER,
        Timeline.NEVER,
        false);
  }

  QueueElement<I, O> takenOut(Operation<I, O> by, int call, int end) {
    return new QueueElement<>(
        enqueue, enqueueCall, enqueueReturn, Optional.of(by), call, end, by.isOk());
  }

  /** Returns whether the dequeue returned before the enqueue was called. */
  boolean isTooEarly() {
    return dequeueReturn < enqueueCall;
  }

  /** Returns the earliest position after which both operations can have taken effect. */
  int lastCall() {
    return Math.max(enqueueCall, dequeueCall);
  }
}
