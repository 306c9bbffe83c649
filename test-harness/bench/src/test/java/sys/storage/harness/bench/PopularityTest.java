package sys.storage.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PopularityTest {

  @Test
  void theSecondKeyIsAskedForHalfAsOftenAsTheFirst() {
    int[] counts = draws(Popularity.ZIPF);
    assertThat(counts[1]).isBetween((int) (0.45 * counts[0]), (int) (0.55 * counts[0]));
    assertThat(counts[9]).isBetween((int) (0.07 * counts[0]), (int) (0.13 * counts[0]));
  }

  @Test
  void allAreAskedForAlike() {
    assertThat(IntStream.of(draws(Popularity.UNIFORM)).boxed())
        .allMatch(count -> count > 20 && count < 200);
  }

  private static int[] draws(Popularity popularity) {
    var random = new Random(1);
    var counts = new int[Popularity.KEYS];
    for (int i = 0; i < 100 * Popularity.KEYS; i++) {
      counts[popularity.draw(random)]++;
    }
    return counts;
  }
}
