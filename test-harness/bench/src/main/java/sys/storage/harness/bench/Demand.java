package sys.storage.harness.bench;

import java.util.Random;

/**
 * The workload of a measurement.
 *
 * @param inFlight the number of concurrent operations
 * @param perSecond the target rate; 0 means that each client sends its next request as soon as it
 *     has a response
 * @param readPercent the share of linearizable reads; the other operations are writes
 * @param keys how the operations are distributed over the keys
 */
record Demand(int inFlight, int perSecond, int readPercent, int valueBytes, Popularity keys) {

  private static final int USUAL_VALUE_BYTES = 100;

  /** Limits the total size of all values, so that they fit into a member with little memory. */
  private static final int MOST_STATE_BYTES = 32 << 20;

  /** Creates an unpaced workload with 100-byte values and uniformly distributed keys. */
  Demand(int inFlight, int readPercent) {
    this(inFlight, 0, readPercent, USUAL_VALUE_BYTES, Popularity.UNIFORM);
  }

  static Demand writes(int inFlight) {
    return new Demand(inFlight, 0);
  }

  /** Returns a copy whose operations are scheduled at a fixed rate. */
  Demand due(int operationsPerSecond) {
    return new Demand(inFlight, operationsPerSecond, readPercent, valueBytes, keys);
  }

  /** Returns a copy with a different value size. */
  Demand values(int bytes) {
    return new Demand(inFlight, perSecond, readPercent, bytes, keys);
  }

  /** Returns a copy whose keys follow a Zipf distribution. */
  Demand zipf() {
    return new Demand(inFlight, perSecond, readPercent, valueBytes, Popularity.ZIPF);
  }

  /** Picks a random key, and returns its zero-based number. */
  int draw(Random random) {
    return keys.draw(random) % keyCount();
  }

  /** Returns the number of keys, which is the exclusive upper bound of {@link #draw}. */
  int keyCount() {
    return Math.clamp(MOST_STATE_BYTES / valueBytes, 1, Popularity.KEYS);
  }

  String text() {
    String kind =
        switch (readPercent) {
          case 0 -> "writes";
          case 100 -> "reads";
          default -> readPercent + " % reads";
        };
    return kind
        + (valueBytes == USUAL_VALUE_BYTES ? "" : " of %,d bytes".formatted(valueBytes))
        + (keys == Popularity.ZIPF ? ", Zipf keys" : "")
        + (perSecond == 0
            ? ", %d in flight".formatted(inFlight)
            : ", %,d a second are due".formatted(perSecond));
  }
}
