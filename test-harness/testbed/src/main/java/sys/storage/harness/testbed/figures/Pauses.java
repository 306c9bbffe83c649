package sys.storage.harness.testbed.figures;

import java.util.Arrays;
import java.util.List;
import sys.storage.harness.testbed.history.Operation;

/**
 * The gaps between acknowledgements of writes, over all clients. A gap counts with its full length
 * in every window that it overlaps. A pause that begins in one step and ends in the next is
 * therefore not split in two.
 */
public final class Pauses {

  private final long[] acknowledgedAtNanos;

  private Pauses(long[] acknowledgedAtNanos) {
    this.acknowledgedAtNanos = acknowledgedAtNanos;
  }

  public static Pauses of(List<Operation> operations) {
    return new Pauses(
        operations.stream()
            .filter(Operation::acknowledgedPut)
            .mapToLong(put -> put.recorded().returnTime())
            .sorted()
            .toArray());
  }

  /**
   * Returns the longest gap that overlaps the window, in nanoseconds. A gap before the first
   * acknowledgement or after the last one ends at the edge of the window.
   */
  public long longestNanos(Window window) {
    int next = Arrays.binarySearch(acknowledgedAtNanos, window.fromNanos());
    int index = next >= 0 ? next : -next - 1;
    long previous = index > 0 ? acknowledgedAtNanos[index - 1] : window.fromNanos();
    long longest = 0;
    while (index < acknowledgedAtNanos.length) {
      long at = acknowledgedAtNanos[index];
      longest = Math.max(longest, at - previous);
      previous = at;
      if (at >= window.toNanos()) {
        return longest;
      }
      index++;
    }
    return Math.max(longest, window.toNanos() - previous);
  }
}
