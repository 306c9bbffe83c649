package sys.storage.harness.linearizability.search;

/**
 * Encodes the moves of the search as ints. Placing required operation i with its effect is i.
 * Placing it as a hidden overwrite is ~i, which is negative. Optional operations have bit 30 set.
 */
final class Moves {

  private static final int OPTIONAL = 1 << 30;

  private Moves() {}

  static int hidden(int required) {
    return ~required;
  }

  /**
   * Encodes an optional move. The number is a class in a list of alternatives, and a single
   * operation on the trail.
   */
  static int optional(int number) {
    return OPTIONAL | number;
  }

  static boolean isOptional(int move) {
    return move >= OPTIONAL;
  }

  static boolean isHidden(int move) {
    return move < 0;
  }

  static int required(int move) {
    return move < 0 ? ~move : move;
  }

  static int classOf(int move) {
    return move & ~OPTIONAL;
  }

  static int memberOf(int move) {
    return move & ~OPTIONAL;
  }
}
