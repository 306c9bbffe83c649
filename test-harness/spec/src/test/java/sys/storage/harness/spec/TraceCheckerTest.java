package sys.storage.harness.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class TraceCheckerTest {

  /** A sole voter is elected, stores and commits its blank entry, and restarts. */
  private static final String TRACE =
      """
      a/1 Restart 1 1 1 1 0 -
      a/1 Campaign 2 1 1 1
      a/1 EndTurn 2 1 1 1 1
      a/1 Durable 2 1 1 1 1
      a/1 BecomeLeader 2 2 2 1
      a/1 EndTurn 2 2 2 1 2
      a/1 Durable 2 2 2 1 2
      a/1 Commit 2 2 2 1 2
      a/1 Restart 2 2 2 1 0 a/1
      """;

  private final TraceChecker checker = new TraceChecker("unit test");

  @Test
  void aLegalTraceIsAcceptedAndCounted() throws Exception {
    assertThat(checker.refusal(List.of(trace("legal", TRACE)))).isEmpty();
    assertThat(checker.counts()).containsEntry("Restart", 2L).containsEntry("Vote", 0L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Durable 2 1 1 1 1     | Durable 2 1 1 1 0   | line 5, BecomeLeader
          Durable 2 2 2 1 2     | Durable 2 2 2 1 1   | line 8, Commit
          Restart 2 2 2 1 0 a/1 | Restart 2 2 2 1 0 - | line 9, Restart
          Restart 2 2 2 1       | Restart 2 1 1 1     | line 9, Restart
          """)
  void aRefusalNamesTheFirstStepThatDoesNotFit(String right, String wrong, String step)
      throws Exception {
    List<Trace> traces =
        List.of(trace("legal", TRACE), trace("broken", TRACE.replace(right, wrong)));

    assertThat(checker.refusal(traces).orElseThrow()).startsWith("broken: " + step);
  }

  @Test
  void aProbeWithoutEntriesMayBeAcknowledgedAtTheStartOfTheLog() throws Exception {
    String probe = "a/1 Replicate 2 2 2 1 0\na/1 EndTurn 2 2 2 1 3\na/1 Durable 2 2 2 1 3\n";
    Trace probed = trace("probed", TRACE.replace("a/1 Commit", probe + "a/1 Commit"));
    assertThat(checker.refusal(List.of(probed))).isEmpty();
  }

  @Test
  void anEmptyOrTornTraceIsNotAccepted() {
    assertThatThrownBy(() -> trace("empty", "")).hasMessageContaining("does not begin");
    assertThatThrownBy(() -> trace("torn", TRACE + "a/1 Commit 2 2"))
        .hasMessageStartingWith("line 10 ");
  }

  private static Trace trace(String name, String text) {
    return new Trace(name, text.lines().toList());
  }
}
