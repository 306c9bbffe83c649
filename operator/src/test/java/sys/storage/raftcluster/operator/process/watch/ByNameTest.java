package sys.storage.raftcluster.operator.process.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ByNameTest {

  @ParameterizedTest
  @CsvSource({
    "my.secret-1, true",
    "../../other/secrets/root, false",
    "a?watch=1, false",
    "'', false",
    ".., false"
  })
  void onlyANameReachesTheUrl(String text, boolean asked) {
    assertThat(ByName.<String>get(name -> () -> name, text).isPresent()).isEqualTo(asked);
  }
}
