package sys.storage.harness.simulation.runs.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.harness.simulation.runs.watch.Told.At;
import sys.storage.harness.simulation.runs.watch.Told.Compacted;
import sys.storage.harness.simulation.runs.watch.Told.Events;
import sys.storage.harness.simulation.runs.watch.Told.Progress;

/** One small history, and for each guarantee a watch that breaks it. */
class WatchJudgeTest {

  private static final At TWO = put(2, "a", "1");
  private static final At THREE_A = put(3, "a", "2");
  private static final At THREE_B = put(3, "b", "2");
  private static final At FIVE = new At(5, new Change("a", Optional.empty()));

  private static At put(long revision, String key, String value) {
    return new At(revision, new Change(key, Optional.of(value)));
  }

  private static Told events(At... changes) {
    return new Events(Arrays.asList(changes));
  }

  /** Revision 4 is about another key. */
  private static Optional<Breach> judge(long from, Told... told) {
    var writes = new Writes();
    for (At at : List.of(TWO, THREE_A, THREE_B, put(4, "x", "1"), FIVE)) {
      writes.add(at.revision(), List.of(at.change()));
    }
    writes.forgetBefore(3);
    return new WatchJudge(writes)
        .judge(new Watched("the watch", new WatchedKeys("a", "c"), from, List.of(told)));
  }

  private static void assertBroken(Guarantee guarantee, String text, Optional<Breach> breach) {
    assertThat(breach).map(Breach::guarantee).contains(guarantee);
    assertThat(breach.orElseThrow().text())
        .startsWith("the watch is not " + guarantee)
        .contains(text);
  }

  @Test
  void aWatchThatTellsEverythingOnceKeepsAll() {
    assertThat(judge(2, events(TWO), events(THREE_A, THREE_B, FIVE), new Progress(5))).isEmpty();
    assertThat(judge(4, new Progress(4), events(FIVE), new Progress(9))).isEmpty();
    assertThat(judge(2, new Compacted(3))).isEmpty();
    assertThat(judge(6)).isEmpty();
  }

  @Test
  void aLaterRevisionBeforeAnEarlierOneIsOutOfOrder() {
    assertBroken(
        Guarantee.ORDERED,
        "revision 2 after revision 3",
        judge(2, events(THREE_A, THREE_B, TWO, FIVE)));
    assertBroken(
        Guarantee.ORDERED,
        "revision 3 later",
        judge(2, events(TWO), events(FIVE), events(THREE_A, THREE_B)));
  }

  @Test
  void aRepeatedEventIsNotUnique() {
    assertBroken(Guarantee.UNIQUE, "revision 2", judge(2, events(TWO), events(TWO)));
    assertBroken(Guarantee.UNIQUE, "a=1", judge(2, events(TWO, TWO)));
    assertBroken(Guarantee.UNIQUE, "up to 2", judge(3, events(TWO)));
  }

  @Test
  void aRevisionInTwoAnswersIsNotAtomic() {
    assertBroken(
        Guarantee.ATOMIC, "revision 3 only [a=2]", judge(3, events(THREE_A), events(THREE_B)));
  }

  @Test
  void aGapIsUnreliableAndAtTheBeginningItIsNotResumed() {
    assertBroken(
        Guarantee.RELIABLE, "leaves out 3 ([a=2, b=2])", judge(2, events(TWO), events(FIVE)));
    assertBroken(Guarantee.RELIABLE, "a=7", judge(2, events(put(2, "a", "7"))));
    assertBroken(Guarantee.RESUMABLE, "leaves out 3", judge(3, events(FIVE)));
  }

  @Test
  void aWatchMayEndOnlyForWhatIsForgottenAndNotYetShown() {
    assertBroken(Guarantee.RESUMABLE, "has shown all", judge(2, events(TWO), new Compacted(3)));
    assertBroken(Guarantee.RESUMABLE, "goes back to 3", judge(2, new Compacted(4)));
  }

  @Test
  void progressSpeaksForAllBeforeAndNeverGoesBack() {
    assertBroken(Guarantee.BOOKMARKABLE, "leaves out 3", judge(2, events(TWO), new Progress(4)));
    assertBroken(Guarantee.BOOKMARKABLE, "up to revision 2", judge(4, new Progress(2)));
    assertBroken(
        Guarantee.BOOKMARKABLE, "shows revision 3", judge(4, new Progress(4), events(THREE_A)));
  }
}
