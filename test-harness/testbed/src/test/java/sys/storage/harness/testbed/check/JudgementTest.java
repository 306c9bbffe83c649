package sys.storage.harness.testbed.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.verdict.Verdict;
import sys.storage.harness.testbed.history.HistoryRecorder;

/**
 * What the recorder writes is what the checker judges: operation by operation, and what is wrong.
 */
class JudgementTest {

  private static final String KEY = "k";

  /** In place of a revision: the answer that nothing was to be done. */
  private static final long NOT_APPLIED = 0;

  private final Path file;
  private final HistoryRecorder history;
  private int clients;

  JudgementTest(@TempDir Path directory) throws IOException {
    this.file = directory.resolve("history.jsonl");
    this.history = new HistoryRecorder(file);
  }

  @BeforeEach
  void aKeyWithAValue() {
    put("a", 1);
  }

  @Test
  void theAnswersOfOneCopyAreLinearizable() throws IOException {
    get("a", 1);
    putIf("a", "b", 2);
    putIf("a", "c", NOT_APPLIED);
    deleteIf("a", NOT_APPLIED);
    deleteIf("b", 3);
    getNothing();
    delete(NOT_APPLIED);
    putIfAbsent("d", 4);
    putIfAbsent("e", NOT_APPLIED);
    delete(5);
    getNothing();
    Judgement judgement = judge();
    assertThat(judgement.clean()).isTrue();
    assertThat(judgement.history().size()).isEqualTo(12);
    assertThat(judgement.ways()).containsOnlyKeys(Verdict.How.WITNESS);
  }

  @Test
  void anAcknowledgedWriteThatIsGoneIsAViolation() throws IOException {
    put("b", 2);
    get("a", 1);
    assertViolated();
  }

  @Test
  void anAcknowledgedDeletionThatIsGoneIsAViolation() throws IOException {
    delete(2);
    get("a", 1);
    assertViolated();
  }

  @Test
  void aConditionalDeletionThatIsGoneIsAViolation() throws IOException {
    deleteIf("a", 2);
    get("a", 1);
    assertViolated();
  }

  @Test
  void aConditionThatHeldOnAnOldValueIsAViolation() throws IOException {
    put("b", 2);
    putIf("a", "c", 3);
    assertViolated();
  }

  @Test
  void aConditionThatWasRefusedOnTheValueThatWasThereIsAViolation() throws IOException {
    putIf("a", "b", NOT_APPLIED);
    assertViolated();
  }

  @Test
  void anAbsenceThatHeldOnAKeyThatWasThereIsAViolation() throws IOException {
    putIfAbsent("b", 2);
    assertViolated();
  }

  @Test
  void aRefusedConditionThatTookEffectIsAViolation() throws IOException {
    put("b", 2);
    putIf("a", "c", NOT_APPLIED);
    get("c", 3);
    assertViolated();
  }

  @Test
  void aFailedWriteThatTookEffectIsAViolation() throws IOException {
    history.invoke(++clients, new Input.Put(KEY, "b"));
    history.fail(clients, "no leader");
    get("b", 2);
    assertViolated();
  }

  @Test
  void anUnknownWriteMayHaveTakenEffectOrNotAndLaterTooButOnce() throws IOException {
    unknownDelete();
    history.invoke(++clients, new Input.Put(KEY, "b"));
    history.info(clients, "timeout");
    get("a", 1);
    get("b", 2);
    getNothing();
    assertThat(judge().clean()).isTrue();
  }

  @Test
  void anUnknownWriteThatCameTwiceIsAViolation() throws IOException {
    unknownDelete();
    getNothing();
    put("b", 3);
    getNothing();
    assertViolated();
  }

  @Test
  void revisionsInAnotherOrderThanTheWritesAreAFinding() throws IOException {
    put("b", 5);
    put("c", 4);
    get("c", 4);
    Judgement judgement = judge();
    assertThat(judgement.verdict()).isInstanceOf(Verdict.Linearizable.class);
    assertThat(judgement.verdict().findings()).isNotEmpty();
    assertThat(judgement.clean()).isFalse();
  }

  @Test
  void aViolationIsDrawnWithTheFaultsAround(@TempDir Path directory) throws IOException {
    history.end(history.begin("faults", "kill: soak-1"));
    put("b", 2);
    get("a", 1);
    Path page = directory.resolve("page.html");
    judge().draw(file, page);
    assertThat(Files.readString(page)).contains("kill: soak-1").contains("get k");
  }

  private void put(String value, long revision) {
    history.invoke(++clients, new Input.Put(KEY, value));
    history.ok(clients, new Output.Done(), revision);
  }

  private void get(String value, long revision) {
    history.invoke(++clients, new Input.Get(KEY));
    history.ok(clients, new Output.Value(Optional.of(value)), revision);
  }

  private void getNothing() {
    history.invoke(++clients, new Input.Get(KEY));
    history.ok(clients, new Output.Value(Optional.empty()), 0);
  }

  private void delete(long revision) {
    condition(new Input.Delete(KEY), revision);
  }

  private void unknownDelete() {
    history.invoke(++clients, new Input.Delete(KEY));
    history.info(clients, "timeout");
  }

  private void putIf(String expected, String value, long revision) {
    condition(new Input.PutIf(KEY, Optional.of(expected), value), revision);
  }

  private void putIfAbsent(String value, long revision) {
    condition(new Input.PutIf(KEY, Optional.empty(), value), revision);
  }

  private void deleteIf(String expected, long revision) {
    condition(new Input.DeleteIf(KEY, expected), revision);
  }

  private void condition(Input input, long revision) {
    history.invoke(++clients, input);
    history.ok(clients, new Output.Applied(revision != NOT_APPLIED), revision);
  }

  private Judgement judge() throws IOException {
    history.close();
    return Judgement.of(file);
  }

  private void assertViolated() throws IOException {
    Judgement judgement = judge();
    assertThat(judgement.verdict()).isInstanceOf(Verdict.Violation.class);
    assertThat(judgement.clean()).isFalse();
  }
}
