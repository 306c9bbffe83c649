package sys.storage.harness.bench;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/** How requests are distributed over the keys. */
enum Popularity {
  /** All keys are equally likely. */
  UNIFORM,

  /** The second key is half as likely as the first, the third a third as likely, and so on. */
  ZIPF;

  static final int KEYS = 10_000;

  /** The cumulative weights of the keys, for {@link #ZIPF}. */
  private static final double[] SUMS =
      IntStream.rangeClosed(1, KEYS).mapToDouble(n -> 1.0 / n).toArray();

  static {
    Arrays.parallelPrefix(SUMS, Double::sum);
  }

  /** Returns a random key number from 0 (inclusive) to {@link #KEYS} (exclusive). */
  int draw(Random random) {
    return switch (this) {
      case UNIFORM -> random.nextInt(KEYS);
      case ZIPF -> {
        int found = Arrays.binarySearch(SUMS, random.nextDouble() * SUMS[KEYS - 1]);
        yield found >= 0 ? found : Math.min(KEYS - 1, -found - 1);
      }
    };
  }
}
