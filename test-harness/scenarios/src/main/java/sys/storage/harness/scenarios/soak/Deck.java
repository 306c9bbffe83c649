package sys.storage.harness.scenarios.soak;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The fault plan, which is derived from a seed. The kinds of fault are drawn like cards from a
 * shuffled deck, so that every kind occurs once before any kind repeats. Not thread-safe.
 */
final class Deck {

  private static final int LEAST_HOLD_MILLIS = 500;
  private static final int MOST_HOLD_MILLIS = 3_000;
  private static final int LEAST_REST_MILLIS = 500;
  private static final int MOST_REST_MILLIS = 2_500;

  private final Random random;
  private final ArrayDeque<FaultKind> left = new ArrayDeque<>();

  Deck(long seed) {
    this.random = new Random(seed);
  }

  /**
   * One planned fault.
   *
   * @param holdMillis how long the fault lasts
   * @param restMillis the time without a fault afterwards
   * @param choice the seed for choosing the victims among the members that respond at that time
   */
  record Card(FaultKind kind, int holdMillis, int restMillis, long choice) {}

  /** The next fault. The same seed gives the same cards. */
  Card draw() {
    if (left.isEmpty()) {
      List<FaultKind> all = new ArrayList<>(List.of(FaultKind.values()));
      Collections.shuffle(all, random);
      left.addAll(all);
    }
    return new Card(
        left.removeFirst(),
        random.nextInt(LEAST_HOLD_MILLIS, MOST_HOLD_MILLIS),
        random.nextInt(LEAST_REST_MILLIS, MOST_REST_MILLIS),
        random.nextLong());
  }
}
