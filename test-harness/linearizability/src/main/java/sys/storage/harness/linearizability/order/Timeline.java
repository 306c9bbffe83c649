package sys.storage.harness.linearizability.order;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import sys.storage.harness.linearizability.history.Operation;

/**
 * Numbers the calls and returns of a history with distinct positions 0, 1, 2 … in time order.
 * Intervals are closed, so calls come before returns at equal times. One operation therefore
 * precedes another exactly when its return has a smaller position than the other's call.
 */
final class Timeline {

  /** The return position of an operation that never returns. */
  static final int NEVER = Integer.MAX_VALUE;

  private final int[] calls;
  private final int[] returns;

  Timeline(List<? extends Operation<?, ?>> operations) {
    int count = operations.size();
    calls = new int[count];
    returns = new int[count];
    // Event 2i is the call of operation i, and event 2i + 1 is its return.
    var events = new Integer[2 * count];
    Arrays.setAll(events, event -> event);
    Arrays.sort(
        events,
        Comparator.comparingLong((Integer event) -> time(operations.get(event / 2), event % 2))
            .thenComparingInt(event -> event % 2));
    for (int place = 0; place < events.length; place++) {
      int operation = events[place] / 2;
      if (events[place] % 2 == 0) {
        calls[operation] = place;
      } else {
        returns[operation] = operations.get(operation).isOk() ? place : NEVER;
      }
    }
  }

  int call(int operation) {
    return calls[operation];
  }

  int end(int operation) {
    return returns[operation];
  }

  /** Returns the number of positions. */
  int length() {
    return 2 * calls.length;
  }

  private static long time(Operation<?, ?> operation, int isReturn) {
    return isReturn == 0 ? operation.callTime() : operation.returnTime();
  }
}
