package sys.storage.harness.testbed.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.simulation.runs.watch.Change;
import sys.storage.harness.simulation.runs.watch.Told;
import sys.storage.harness.simulation.runs.watch.Watched;
import sys.storage.harness.simulation.runs.watch.WatchedKeys;
import sys.storage.harness.testbed.history.Operation;
import sys.storage.harness.testbed.history.Operations;

/** A history of three puts, the second of which has an unknown outcome. */
class WatchGuaranteesTest {

  private static final List<Operation> PUTS =
      List.of(
          Operations.acknowledgedPut(1, 1),
          Operations.ended(2, new Input.Put("k", "maybe"), new Outcome.Info<>("?"), 1, 2),
          Operations.acknowledgedPut(3, 3));

  private static final Told.At FIRST = at(2, "v1");
  private static final Told.At MAYBE = at(3, "maybe");
  private static final Told.At LAST = at(4, "v3");

  private static Told.At at(long revision, String value) {
    return new Told.At(revision, new Change("k", Optional.of(value)));
  }

  private static Watched watch(String name, Told.At... changes) {
    return new Watched(
        name, new WatchedKeys("k", ""), 2, List.of(new Told.Events(Arrays.asList(changes))));
  }

  private static List<String> violations(Watched... watches) {
    return WatchGuarantees.check(PUTS, List.of(watches)).violations();
  }

  @Test
  void watchesThatShowTheSameKeepThePromise() {
    assertThat(violations(watch("a", FIRST, MAYBE, LAST), watch("b", FIRST, MAYBE, LAST)))
        .isEmpty();
  }

  @Test
  void aWriteOfUnknownOutcomeIsShownByAllWatchesOrByNone() {
    assertThat(violations(watch("a", FIRST, MAYBE, LAST), watch("b", FIRST, LAST)))
        .singleElement()
        .asString()
        .startsWith("b is not reliable")
        .contains("maybe");
  }

  @Test
  void anAcknowledgedWriteIsMissed() {
    assertThat(violations(watch("a", LAST)))
        .singleElement()
        .asString()
        .startsWith("a is not resumable");
  }

  @Test
  void anEventWithoutAWriteIsNoticed() {
    assertThat(violations(watch("a", FIRST, at(3, "other"), LAST)))
        .containsExactly("a shows k=other at revision 3, which no client wrote");
    assertThat(violations()).containsExactly("no watch delivered an event");
  }
}
