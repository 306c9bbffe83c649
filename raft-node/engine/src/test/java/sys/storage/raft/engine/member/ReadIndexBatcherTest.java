package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.Reply;

class ReadIndexBatcherTest {

  private final List<CompletableFuture<Reply>> begun = new ArrayList<>();
  private final List<Runnable> releases = new ArrayList<>();
  private final ReadIndexBatcher<Reply> rounds =
      new ReadIndexBatcher<>(letNextBegin -> {
        releases.add(letNextBegin);
        begun.add(new CompletableFuture<>());
        return begun.getLast();
      });

  @Test
  void readsThatComeDuringARoundShareTheNextOne() {
    CompletableFuture<Reply> first = rounds.join(Runnable::run);
    CompletableFuture<Reply> second = rounds.join(Runnable::run);
    CompletableFuture<Reply> third = rounds.join(Runnable::run);
    assertThat(begun).hasSize(1);

    begun.getFirst().complete(new Reply.ReadReady(1, 7));
    assertThat(first).isCompletedWithValue(new Reply.ReadReady(1, 7));
    assertThat(second).as("a read that came after the round had begun").isNotDone();
    assertThat(begun).hasSize(2);

    begun.getLast().complete(new Reply.ReadReady(2, 9));
    assertThat(second).isCompletedWithValue(new Reply.ReadReady(2, 9));
    assertThat(third).isCompletedWithValue(new Reply.ReadReady(2, 9));
    assertThat(begun).as("no round without a read").hasSize(2);
  }

  @Test
  void readsThatComeBeforeTheStarterRunsShareTheFirstRound() {
    var tasks = new ArrayList<Runnable>();
    CompletableFuture<Reply> first = rounds.join(tasks::add);
    CompletableFuture<Reply> second = rounds.join(tasks::add);
    assertThat(begun).isEmpty();
    assertThat(tasks).hasSize(1);

    tasks.getFirst().run();
    CompletableFuture<Reply> late = rounds.join(tasks::add);
    begun.getFirst().complete(new Reply.ReadReady(1, 7));

    assertThat(first).isCompleted();
    assertThat(second).isCompleted();
    assertThat(late).as("a read that came after the round had begun").isNotDone();
  }

  @Test
  void aSlowRoundLetsExactlyOneOtherBegin() {
    CompletableFuture<Reply> first = rounds.join(Runnable::run);
    CompletableFuture<Reply> second = rounds.join(Runnable::run);
    releases.getFirst().run();
    assertThat(begun).hasSize(2);

    CompletableFuture<Reply> third = rounds.join(Runnable::run);
    begun.getFirst().complete(new Reply.ReadReady(1, 7));
    assertThat(first).isCompleted();
    assertThat(second).isNotDone();
    assertThat(begun).hasSize(2);

    begun.getLast().complete(new Reply.ReadReady(2, 9));
    assertThat(second).isCompleted();
    assertThat(third).isNotDone();
    assertThat(begun).hasSize(3);
  }

  @Test
  void aRoundStartsEvenIfItsStarterHasShutDown() {
    var _ =
        rounds.join(_ -> {
          throw new RejectedExecutionException();
        });
    assertThat(begun).hasSize(1);
  }

  @Test
  void aRoundThatFailsFailsItsReadsAndNoOthers() {
    CompletableFuture<Reply> first = rounds.join(Runnable::run);
    CompletableFuture<Reply> second = rounds.join(Runnable::run);
    begun.getFirst().completeExceptionally(new IllegalStateException("no leader"));
    assertThat(first).isCompletedExceptionally();
    begun.getLast().complete(new Reply.ReadReady(2, 9));
    assertThat(second).isCompletedWithValue(new Reply.ReadReady(2, 9));
  }

  @Test
  void aReadThatIsGivenUpLeavesTheOthersAlone() {
    CompletableFuture<Reply> first = rounds.join(Runnable::run);
    CompletableFuture<Reply> second = rounds.join(Runnable::run);
    CompletableFuture<Reply> third = rounds.join(Runnable::run);
    second.cancel(false);
    begun.getFirst().complete(new Reply.ReadReady(1, 7));
    begun.getLast().complete(new Reply.ReadReady(2, 9));
    assertThat(first).isCompleted();
    assertThat(third).isCompletedWithValue(new Reply.ReadReady(2, 9));
  }
}
