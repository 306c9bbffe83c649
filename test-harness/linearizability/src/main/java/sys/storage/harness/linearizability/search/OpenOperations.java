package sys.storage.harness.linearizability.search;

/**
 * The required operations that are not placed yet, sorted by call time. They form a doubly linked
 * list in two arrays. Removals are undone in reverse order, each in constant time (Knuth's dancing
 * links).
 */
final class OpenOperations {

  private final int[] next;
  private final int[] previous;
  private final boolean[] out;
  private final int end;
  private int removed;

  /** Creates a list of the operations 0 … count - 1. The index {@code count} marks the end. */
  OpenOperations(int count) {
    end = count;
    next = new int[count + 1];
    previous = new int[count + 1];
    out = new boolean[count];
    for (int i = 0; i <= count; i++) {
      next[i] = i == count ? 0 : i + 1;
      previous[i] = i == 0 ? count : i - 1;
    }
  }

  int first() {
    return next[end];
  }

  /** Returns the successor of i, even if i was just removed. Returns the count at the end. */
  int after(int i) {
    return next[i];
  }

  boolean isEmpty() {
    return next[end] == end;
  }

  int removed() {
    return removed;
  }

  boolean isRemoved(int i) {
    return out[i];
  }

  void remove(int i) {
    next[previous[i]] = next[i];
    previous[next[i]] = previous[i];
    out[i] = true;
    removed++;
  }

  void restore(int i) {
    next[previous[i]] = i;
    previous[next[i]] = i;
    out[i] = false;
    removed--;
  }
}
