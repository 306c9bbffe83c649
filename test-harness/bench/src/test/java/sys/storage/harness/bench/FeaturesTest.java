package sys.storage.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FeaturesTest {

  @Test
  void theFirstRoundIsReportedApartFromTheMedianOfTheLaterOnes() {
    var timing =
        new Features.Timing(
            "put", List.of(90.0, 30.0, 10.0, 20.0), List.of(30.0, 40.0, 40.0, 99.0));
    assertThat(timing.firstRatio()).isEqualTo(3);
    assertThat(timing.laterRatio()).isEqualTo(0.5);
  }

  @Test
  void oneVeryFastFeatureCannotCarryTheMean() {
    List<Spread> ratios = Stream.of(0.001, 10.0).map(it -> new Spread(it, it, it)).toList();
    assertThat(Features.mean(ratios)).isCloseTo(1, within(1e-9));
  }
}
