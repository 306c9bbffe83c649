package sys.storage.harness.linearizability.search;

import java.util.Arrays;

/** The moves that lead from the start of the search to the current configuration. */
final class Trail {

  private int[] moves = new int[64];
  private int length;

  void add(int move) {
    if (length == moves.length) {
      moves = Arrays.copyOf(moves, 2 * length);
    }
    moves[length++] = move;
  }

  int removeLast() {
    return moves[--length];
  }

  int length() {
    return length;
  }

  int[] copy() {
    return Arrays.copyOf(moves, length);
  }

  long bytes() {
    return 4L * moves.length;
  }
}
