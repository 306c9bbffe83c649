package sys.storage.raft.client.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  @ParameterizedTest
  @CsvSource({
    "500ms, PT0.5S",
    "1h30m, PT90M",
    "1.5s, PT1.5S",
    "30S, PT30S",
    "50us, PT0.00005S",
    "7ns, PT0.000000007S",
    "0s, PT0S",
    "-5s, PT-5S"
  })
  void theSpellingsOfGoAreRead(String text, Duration meant) {
    assertThat(Durations.parse(text)).contains(meant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "30", "s", "-", "1d", "5 s", "1h30", "0.5ns", "9999999999999999h"})
  void anythingElseIsRefused(String text) {
    assertThat(Durations.parse(text)).isEmpty();
  }
}
