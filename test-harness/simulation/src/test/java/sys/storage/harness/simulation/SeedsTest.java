package sys.storage.harness.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.harness.simulation.runs.standby.EtcdMoveRun;
import sys.storage.harness.simulation.runs.standby.StandbyRun;
import sys.storage.harness.simulation.runs.state.StateRun;
import sys.storage.harness.simulation.runs.watch.WatchRun;

/**
 * A few runs: the first seeds, and others that are drawn from {@link TestSeed}. The name of each
 * test is its seed, which repeats it. {@code make simulate} has more of them, and demands that they
 * meet what is rare.
 */
@Tag("long")
final class SeedsTest {

  private static final int FIXED_SEEDS = 10;
  private static final int DRAWN_SEEDS = 10;
  private static final int STATES = 20;
  private static final int WATCHES = 30;
  private static final int MOVES = 50;
  private static final int STANDBYS = 20;

  @Test
  void membersThatAreSetDifferentlyExecuteTheSame() {
    var seeds = new SplittableRandom(TestSeed.VALUE);
    LongStream.concat(LongStream.rangeClosed(1, STATES), seeds.longs(STATES))
        .forEach(seed -> new StateRun(seed).run());
  }

  @Test
  void watchesKeepWhatEtcdPromises() {
    var seeds = new SplittableRandom(TestSeed.VALUE);
    LongStream.concat(LongStream.rangeClosed(1, WATCHES), seeds.longs(WATCHES))
        .forEach(seed -> new WatchRun(seed).run());
  }

  @Test
  void standbysFollowAndTakeOverSafely() {
    var seeds = new SplittableRandom(TestSeed.VALUE);
    LongStream.concat(LongStream.rangeClosed(1, STANDBYS), seeds.longs(STANDBYS))
        .forEach(seed -> assertThat(new StandbyRun(seed).run()).isNotNull());
  }

  @Test
  void movesFromEtcdLoseNothing() {
    var seeds = new SplittableRandom(TestSeed.VALUE);
    LongStream.concat(LongStream.rangeClosed(1, MOVES), seeds.longs(MOVES))
        .forEach(seed -> new EtcdMoveRun(seed).run());
  }

  @TestFactory
  Stream<DynamicTest> nothingIsLostWhateverGoesWrong() {
    var seeds = new SplittableRandom(TestSeed.VALUE);
    return LongStream.concat(
            LongStream.rangeClosed(1, FIXED_SEEDS),
            LongStream.generate(() -> seeds.nextLong(1_000_000, 1L << 40)).limit(DRAWN_SEEDS))
        .mapToObj(seed ->
            DynamicTest.dynamicTest(
                "seed " + seed,
                () ->
                    assertThat(new SeedRun(seed).run().counts().get("acknowledgedWrites"))
                        .isPositive()));
  }
}
