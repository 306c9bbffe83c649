package sys.storage.raft.client.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SizesTest {

  @ParameterizedTest
  @CsvSource({
    "500MB, 500000000",
    "500M, 500000000",
    "11.4 MB, 11400000",
    "1.5 kB, 1500",
    "780 B, 780",
    "1.5Ki, 1536",
    "20MiB, 20971520",
    "2g, 2000000000",
    "1.0 TB, 1000000000000",
    "0.5Gi, 536870912",
    "0.1, 1",
    "999999999999999Ti, 4611686018427387903"
  })
  void readsWhatKubernetesAndUsageWrite(String text, long bytes) {
    assertThat(Sizes.ofQuota(text)).hasValue(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "0.0Mi", "-1", "1e3", "Mi", "5 iB", "1,000", "1Mi\n"})
  void refusesAnythingElse(String text) {
    assertThat(Sizes.ofQuota(text)).isEmpty();
  }
}
