package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.ApplyResult;

class PendingRequestsTest {

  private final PendingRequests pending = new PendingRequests();
  private final List<String> told = new ArrayList<>();

  private void propose(long index) {
    PendingRequests.Numbered<Event.Propose, ProposalResult> command =
        pending.command(Entry.Kind.COMMAND, new byte[0], false);
    pending.answer(new Reply.Proposed(command.id(), index, 1));
    var _ =
        command
            .answer()
            .thenAccept(_ -> {
              told.add("answer " + index);
              assertThat(pending.afterAnswers(() -> told.add("after " + index))).isTrue();
            });
  }

  /** A stream that sent the first answer alone would get the next write alone. */
  @Test
  void workAfterABatchWaitsForItsLastAnswer() {
    propose(1);
    propose(2);
    pending.executed(
        List.of(new ApplyResult(1, 1, new byte[0]), new ApplyResult(2, 1, new byte[0])));
    assertThat(told).containsExactly("answer 1", "answer 2", "after 1", "after 2");
  }

  @Test
  void aCallerOutsideABatchIsToldSo() {
    assertThat(pending.afterAnswers(() -> told.add("never"))).isFalse();
    assertThat(told).isEmpty();
  }

  @Test
  void aCallerLearnsWhetherOthersWaitForTheSameThread() {
    proposeAndAsk(1);
    pending.executed(List.of(new ApplyResult(1, 1, new byte[0])));
    proposeAndAsk(2);
    proposeAndAsk(3);
    pending.executed(
        List.of(new ApplyResult(2, 1, new byte[0]), new ApplyResult(3, 1, new byte[0])));

    assertThat(told).containsExactly("1 true", "2 false", "3 false");
    assertThat(pending.answersOne()).isFalse();
  }

  private void proposeAndAsk(long index) {
    PendingRequests.Numbered<Event.Propose, ProposalResult> command =
        pending.command(Entry.Kind.COMMAND, new byte[0], false);
    pending.answer(new Reply.Proposed(command.id(), index, 1));
    var _ =
        command.answer().thenAccept(_ -> told.add("%d %s".formatted(index, pending.answersOne())));
  }

  /** Another member may still hold the truncated entry, and commit it as a later leader. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void commandsAtAReusedIndexAreDecidedByTheEntryThatIsExecutedThere(long executedTerm) {
    Map<Long, CompletableFuture<ProposalResult>> byTerm = Map.of(1L, at(5, 1), 3L, at(5, 3));
    assertThat(byTerm.values()).noneMatch(CompletableFuture::isDone);

    pending.executed(List.of(new ApplyResult(5, executedTerm, new byte[0])));

    byTerm.forEach((term, outcome) ->
        assertThat(outcome.resultNow())
            .isInstanceOf(
                term == executedTerm
                    ? ProposalResult.Applied.class
                    : ProposalResult.Superseded.class));
    assertThat(pending.size()).isZero();
  }

  @Test
  void aSnapshotOrAStopLeavesEveryCommandAtAReusedIndexUnknown() {
    List<CompletableFuture<ProposalResult>> skipped = List.of(at(5, 1), at(5, 3));
    List<CompletableFuture<ProposalResult>> abandoned = List.of(at(6, 1), at(6, 3));

    pending.skipped(5);
    assertThat(skipped).allMatch(it -> it.resultNow() instanceof ProposalResult.Unknown);
    assertThat(abandoned).noneMatch(CompletableFuture::isDone);
    pending.abandon("the member stops");
    assertThat(abandoned).allMatch(it -> it.resultNow() instanceof ProposalResult.Unknown);
  }

  private CompletableFuture<ProposalResult> at(long index, long term) {
    PendingRequests.Numbered<Event.Propose, ProposalResult> command =
        pending.command(Entry.Kind.COMMAND, new byte[0], false);
    pending.answer(new Reply.Proposed(command.id(), index, term));
    return command.answer();
  }
}
