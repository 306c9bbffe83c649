package sys.storage.harness.lab.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.lab.robustness.Expectation.ACCEPTED;
import static sys.storage.harness.lab.robustness.Expectation.EVENT_MISSING;
import static sys.storage.harness.lab.robustness.Expectation.NOT_LINEARIZABLE;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sys.storage.harness.lab.robustness.Verdict.Counts;
import sys.storage.harness.lab.robustness.Verdict.Result;

class ExpectationTest {

  private static final Result SUCCESS = new Result("Success", "");
  private static final Result SKIPPED = new Result("Skipped", "");
  private static final Result TIMEOUT = new Result("Timeout", "");
  private static final Result ILLEGAL = new Result("Failure", "illegal");
  private static final Result UNRELIABLE = new Result("Failure", "broke Reliable - a sequence");
  private static final Counts PLENTY = new Counts(5_000, 100, 500, 300, 20_000, 2_000);
  private static final Optional<String> NONE = Optional.empty();

  @Test
  void threeSuccessesMeetNoControl() {
    assertThat(metBy(outcome(SUCCESS, SUCCESS, SUCCESS))).containsExactly(ACCEPTED);
  }

  @Test
  void aValidationThatIsSkippedOrUndecidedMeetsNothing() {
    for (Result open : List.of(SKIPPED, TIMEOUT, new Result("DeadlineExceeded", ""))) {
      assertThat(metBy(outcome(open, SUCCESS, SUCCESS))).isEmpty();
      assertThat(metBy(outcome(SUCCESS, open, SUCCESS))).isEmpty();
      assertThat(metBy(outcome(SUCCESS, SUCCESS, open))).isEmpty();
      assertThat(metBy(forked(outcome(open, SKIPPED, SKIPPED)))).isEmpty();
    }
  }

  @Test
  void successesAreNotEnoughAfterAForkOrADisorderlyEnd() {
    Outcome passed = outcome(SUCCESS, SUCCESS, SUCCESS);
    assertThat(metBy(forked(passed))).isEmpty();
    assertThat(ACCEPTED.objection(new Outcome("", passed.verdict(), NONE, Optional.of("no write"))))
        .contains("no write");
  }

  @Test
  void aValidationOfTooLittleInputIsNotAccepted() {
    long few = Expectation.LEAST_INPUT - 1;
    for (Counts counts :
        List.of(
            new Counts(5_000, 0, few, 300, 20_000, 2_000),
            new Counts(5_000, 0, 500, 300, few, 2_000),
            new Counts(5_000, 0, 500, 300, 20_000, few))) {
      var verdict = new Verdict(SUCCESS, SUCCESS, SUCCESS, SUCCESS, counts);
      assertThat(metBy(new Outcome("", verdict, NONE, NONE))).isEmpty();
    }
  }

  @Test
  void anIllegalHistoryMeetsItsControlOnlyIfTheLogsForked() {
    Outcome illegal = outcome(ILLEGAL, SKIPPED, SKIPPED);
    assertThat(metBy(illegal)).isEmpty();
    assertThat(metBy(forked(illegal))).containsExactly(NOT_LINEARIZABLE);
  }

  @Test
  void aMissingEventMeetsItsControlOnlyIfNothingElseIsWrong() {
    assertThat(metBy(outcome(SUCCESS, UNRELIABLE, SUCCESS))).containsExactly(EVENT_MISSING);
    assertThat(metBy(outcome(SUCCESS, UNRELIABLE, new Result("Failure", "response")))).isEmpty();
    assertThat(metBy(outcome(SUCCESS, new Result("Failure", "broke Ordered"), SUCCESS))).isEmpty();
  }

  private static Outcome outcome(Result linearization, Result watch, Result serializable) {
    return new Outcome(
        "", new Verdict(SUCCESS, linearization, watch, serializable, PLENTY), NONE, NONE);
  }

  private static Outcome forked(Outcome outcome) {
    return new Outcome("", outcome.verdict(), Optional.of("a fork"), NONE);
  }

  private static List<Expectation> metBy(Outcome outcome) {
    return Stream.of(Expectation.values()).filter(it -> it.objection(outcome).isEmpty()).toList();
  }
}
