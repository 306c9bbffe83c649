package sys.storage.harness.lab.soak;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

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
  private final List<List<FaultKind>> suits;
  private final ArrayDeque<FaultKind> left = new ArrayDeque<>();

  /** Creates a deck of all kinds of fault. */
  Deck(long seed) {
    this(seed, Stream.of(FaultKind.values()).map(List::of).toList());
  }

  /** Creates a deck that takes one kind from each suit whenever it is shuffled. */
  Deck(long seed, List<List<FaultKind>> suits) {
    this.random = new Random(seed);
    this.suits = suits;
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
      var shuffled = new ArrayList<>(suits);
      Collections.shuffle(shuffled, random);
      for (List<FaultKind> suit : shuffled) {
        left.add(suit.size() == 1 ? suit.getFirst() : suit.get(random.nextInt(suit.size())));
      }
    }
    return new Card(
        left.removeFirst(),
        random.nextInt(LEAST_HOLD_MILLIS, MOST_HOLD_MILLIS),
        random.nextInt(LEAST_REST_MILLIS, MOST_REST_MILLIS),
        random.nextLong());
  }
}
