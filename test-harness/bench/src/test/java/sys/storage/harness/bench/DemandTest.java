package sys.storage.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DemandTest {

  /** Ten thousand values of 64 KiB would fill the member, which then takes no more writes. */
  @Test
  void largeValuesAreOfFewKeys() {
    assertThat(keys(Demand.writes(1).values(64 << 10))).isEqualTo(512);
    assertThat(keys(Demand.writes(1))).isGreaterThan(9_900);
  }

  private static long keys(Demand demand) {
    var random = new Random(1);
    return IntStream.range(0, 100_000).map(_ -> demand.draw(random)).distinct().count();
  }
}
