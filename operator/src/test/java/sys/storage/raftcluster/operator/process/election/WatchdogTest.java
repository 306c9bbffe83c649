package sys.storage.raftcluster.operator.process.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchdogTest {

  @ParameterizedTest
  @CsvSource({
    "0,   true,  40, ''",
    "0,   true,  75, garbage",
    "100, true,  0,  no pass has begun",
    "0,   false, 0,  a watch"
  })
  void anOperatorThatDoesNotWorkGivesUp(
      int standstillPercent, boolean watching, int collectingPercent, String expected) {
    var watchdog = new Watchdog();
    Optional<String> why =
        LongStream.rangeClosed(0, 30)
            .mapToObj(it -> Duration.ofSeconds(5 * it))
            .map(now ->
                new Watchdog.Signs(
                    now,
                    now.multipliedBy(standstillPercent).dividedBy(100),
                    watching,
                    now.multipliedBy(collectingPercent).dividedBy(100)))
            .flatMap(signs -> watchdog.check(signs).stream())
            .findFirst();
    assertThat(why.isPresent()).isEqualTo(!expected.isEmpty());
    assertThat(why.orElse("")).contains(expected);
  }
}
