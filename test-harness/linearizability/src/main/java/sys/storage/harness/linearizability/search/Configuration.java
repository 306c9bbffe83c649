package sys.storage.harness.linearizability.search;

/** The current position of the search; see {@link Search}. */
final class Configuration {

  /** A value of {@link #freeTo} that allows unknown operations in the whole rest of the search. */
  static final int EVERYWHERE = Integer.MAX_VALUE;

  /** The rank of the first return whose operation is not placed yet. */
  int rank;

  /** One bit per slot, set if the operation that is open in that slot is already placed. */
  final long[] window;

  int state;

  /** The ID in {@link UsedSets} of the optional operations that have been used. */
  int used = UsedSets.EMPTY;

  /** Overwrites with a smaller index can be hidden directly before the last placed overwrite. */
  int covered;

  /**
   * Unknown operations may be used freely before this rank; see {@link Reduction#SPARING_UNKNOWNS}.
   */
  int freeTo;

  Configuration(int windowLongs, int state, int freeTo) {
    this.window = new long[windowLongs];
    this.state = state;
    this.freeTo = freeTo;
  }

  boolean isFree() {
    return rank < freeTo;
  }

  boolean isFreeEverywhere() {
    return freeTo == EVERYWHERE;
  }

  void set(int slot) {
    window[slot >> 6] |= 1L << (slot & 63);
  }

  void clear(int slot) {
    window[slot >> 6] &= ~(1L << (slot & 63));
  }
}
