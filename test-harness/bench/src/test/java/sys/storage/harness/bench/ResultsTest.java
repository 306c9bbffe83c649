package sys.storage.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a bench writes can be read by others, and its figures agree with each other. */
class ResultsTest {

  private static final String FILE = "throughput-vs-qps.json";

  @TempDir private Path directory = Path.of("");

  private static Rate rate(long... micros) {
    var histogram = new Histogram(3);
    for (long latency : micros) {
      histogram.recordValue(latency);
    }
    return Rate.of(Demand.writes(8), histogram, micros.length, 1, 2_000_000_000);
  }

  @Test
  void aFileHasTheMachineTheSummaryAndEachRun() throws IOException {
    var results = new Results(directory, Environment.of(directory), true);
    List<Rate> rates = List.of(rate(1_000, 2_000, 3_000), rate(4_000));

    results.write(FILE, Map.of("writes", Spread.of(rates, Rate::perSecond)), rates.subList(0, 1));
    results.write(FILE, Map.of("writes", Spread.of(rates, Rate::perSecond)), rates);

    JsonNode file = new ObjectMapper().readTree(directory.resolve(FILE).toFile());
    assertThat(file.at("/environment/processors").asInt()).isPositive();
    assertThat(file.at("/environment/java").asText()).isNotBlank();
    assertThat(file.at("/runs")).hasSize(2);
    assertThat(file.at("/runs/0/perSecond").asDouble()).isEqualTo(1.5);
    assertThat(file.at("/runs/0/demand/inFlight").asInt()).isEqualTo(8);
    assertThat(file.at("/runs/0/p50Millis").asDouble()).isEqualTo(2);
    assertThat(file.at("/runs/0/failed").asInt()).isOne();
    assertThat(file.at("/summary/writes/least").asDouble()).isEqualTo(0.5);
    assertThat(file.at("/summary/writes/median").asDouble()).isEqualTo(1);
    assertThat(file.at("/summary/writes/most").asDouble()).isEqualTo(1.5);
  }

  @Test
  void thePageShowsEveryPictureThereIs() throws IOException {
    new Results(directory, Environment.of(directory), true)
        .draw("second", "of one bench", List.of(new Spread(1, 2, 3).bar("kill", 0, "%.0f ms")));
    new Results(directory, Environment.of(directory), true)
        .draw("first", "of another", List.of(new Spread(4, 4, 4).bar("scale", 0, "%.0f s")));
    assertThat(Files.readString(directory.resolve(Results.PAGE)))
        .containsSubsequence("of another", "scale", "4 s", "of one bench", "kill", "2 ms");
  }

  @Test
  void aSpreadOfNothingIsRefused() {
    assertThatThrownBy(() -> Spread.of(List.<Double>of(), it -> it))
        .hasMessageContaining("nothing was measured");
  }
}
