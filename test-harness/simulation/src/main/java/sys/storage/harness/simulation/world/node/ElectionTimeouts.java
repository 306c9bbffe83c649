package sys.storage.harness.simulation.world.node;

import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/** The election timeouts of a machine's processes: random, or fixed by a scenario or a fault. */
public final class ElectionTimeouts {

  private OptionalLong decidedNanos = OptionalLong.empty();

  /**
   * Fixes the timeout, starting when the member next resets its election timer. The value may be
   * longer than usual. It is never shorter than the lower bound, on which the leader's lease
   * relies.
   */
  public void decide(long nanos) {
    decidedNanos = OptionalLong.of(nanos);
  }

  /** Makes the timeout random again, starting when the member next resets its election timer. */
  public void leaveToChance() {
    decidedNanos = OptionalLong.empty();
  }

  /** The generator from which a core draws the amount that it adds to the minimum timeout. */
  RandomGenerator or(RandomGenerator chance, long lowerBoundNanos) {
    return new RandomGenerator() {
      @Override
      public long nextLong() {
        return chance.nextLong();
      }

      @Override
      public long nextLong(long bound) {
        return decidedNanos.isPresent()
            ? Math.max(0, decidedNanos.getAsLong() - lowerBoundNanos)
            : chance.nextLong(bound);
      }
    };
  }
}
