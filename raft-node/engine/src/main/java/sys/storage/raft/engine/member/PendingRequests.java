package sys.storage.raft.engine.member;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Refusal;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.ApplyResult;

/**
 * Tracks unanswered requests. A request is first stored by its id until the core replies. A command
 * that was appended to the log is then stored by its index and term until that index is executed.
 * If the executed entry has another term, the command was definitely not committed.
 */
public final class PendingRequests {

  private final AtomicLong nextRequest = new AtomicLong(1);
  private final Map<Long, Waiting> requests = new ConcurrentHashMap<>();

  /**
   * The commands that wait at each index. There are several if this member led again and reused the
   * index of an entry that was truncated from its log. The earlier command must keep waiting,
   * because another member may still hold its entry and commit it.
   */
  private final Map<Long, List<InLog>> commands = new ConcurrentHashMap<>();

  /** The thread that is currently answering commands; null if there is none. */
  private volatile @Nullable Thread answering;

  /** Whether the answering thread is answering a batch of exactly one entry. */
  private boolean answersOne;

  /** Actions that the answering thread runs after it has answered the batch. */
  private final List<Runnable> afterwards = new ArrayList<>();

  private sealed interface Waiting {
    record ForCommand(CompletableFuture<ProposalResult> outcome) implements Waiting {}

    record ForReply(CompletableFuture<Reply> reply) implements Waiting {}
  }

  private record InLog(long term, CompletableFuture<ProposalResult> outcome) {}

  /** A request with its id and its future answer. */
  public record Numbered<E extends Event, T>(long id, E event, CompletableFuture<T> answer) {}

  public Numbered<Event.Propose, ProposalResult> command(
      Entry.Kind kind, byte[] payload, boolean essential) {
    long id = nextRequest.getAndIncrement();
    var outcome = new CompletableFuture<ProposalResult>();
    requests.put(id, new Waiting.ForCommand(outcome));
    return new Numbered<>(id, new Event.Propose(id, kind, payload, essential), outcome);
  }

  public Numbered<Event, Reply> request(LongFunction<Event> event) {
    long id = nextRequest.getAndIncrement();
    var reply = new CompletableFuture<Reply>();
    requests.put(id, new Waiting.ForReply(reply));
    return new Numbered<>(id, event.apply(id), reply);
  }

  /**
   * Handles a reply of the core. Must be called before the applier gets the entries of the same
   * turn.
   */
  public void answer(Reply reply) {
    Waiting waiting = requests.remove(reply.requestId());
    if (waiting == null) {
      return;
    }
    switch (waiting) {
      case Waiting.ForReply(CompletableFuture<Reply> future) -> future.complete(reply);
      case Waiting.ForCommand(CompletableFuture<ProposalResult> outcome) -> {
        switch (reply) {
          case Reply.Proposed(long _, long index, long term) -> inLog(index, term, outcome);
          case Reply.Refused(long _, Refusal refusal) ->
              outcome.complete(new ProposalResult.Refused(refusal));
          case Reply.ReadReady _, Reply.MembershipDone _, Reply.TransferDone _ ->
              throw new IllegalStateException("unexpected result of a command: " + reply);
        }
      }
    }
  }

  private void inLog(long index, long term, CompletableFuture<ProposalResult> outcome) {
    commands.merge(
        index,
        List.of(new InLog(term, outcome)),
        (earlier, later) -> Stream.concat(earlier.stream(), later.stream()).toList());
  }

  /** Answers the commands of the executed entries. Only one thread at a time may call this. */
  public void executed(List<ApplyResult> results) {
    answerTogether(results, this::executed);
  }

  /**
   * Gives a batch of answers, and then runs the actions that they passed to {@link #afterAnswers}.
   * Only one thread at a time may call this.
   */
  <T> void answerTogether(List<T> batch, Consumer<T> answer) {
    answersOne = batch.size() == 1;
    answering = Thread.currentThread();
    batch.forEach(answer);
    answering = null;
    afterwards.forEach(Runnable::run);
    afterwards.clear();
  }

  /**
   * Runs the action when all commands that were executed together have been answered.
   *
   * @return false, without running the action, if the calling thread is not answering commands
   */
  boolean afterAnswers(Runnable action) {
    return Thread.currentThread() == answering && afterwards.add(action);
  }

  /** Whether the calling thread answers a command that was executed alone. */
  boolean answersOne() {
    return Thread.currentThread() == answering && answersOne;
  }

  private void executed(ApplyResult result) {
    List<InLog> waiting = commands.remove(result.index());
    if (waiting == null) {
      return;
    }
    for (InLog command : waiting) {
      command
          .outcome()
          .complete(
              command.term() == result.term()
                  ? new ProposalResult.Applied(result.index(), result.reply())
                  : new ProposalResult.Superseded(result.index()));
    }
  }

  /**
   * Reports an unknown outcome for commands that a snapshot covers, because the snapshot does not
   * contain their results.
   */
  public void skipped(long toIndex) {
    commands
        .entrySet()
        .removeIf(entry -> {
          boolean gone = entry.getKey() <= toIndex;
          if (gone) {
            unknown(
                entry.getValue(),
                "this member fell behind and received a snapshot instead of the entry");
          }
          return gone;
        });
  }

  /** Removes a request that the mailbox did not accept. */
  public void withdraw(Numbered<?, ?> numbered) {
    requests.remove(numbered.id());
  }

  public int size() {
    return requests.size() + commands.size();
  }

  /**
   * Ends all requests when the node stops: commands get an unknown outcome, others are cancelled.
   */
  public void abandon(String reason) {
    Map<Long, Waiting> left = new HashMap<>(requests);
    requests.clear();
    left.forEach((id, waiting) -> {
      switch (waiting) {
        case Waiting.ForCommand(CompletableFuture<ProposalResult> outcome) ->
            outcome.complete(new ProposalResult.Unknown(reason));
        case Waiting.ForReply(CompletableFuture<Reply> reply) -> reply.cancel(false);
      }
    });
    commands.values().forEach(waiting -> unknown(waiting, reason));
    commands.clear();
  }

  private static void unknown(List<InLog> waiting, String reason) {
    waiting.forEach(command -> command.outcome().complete(new ProposalResult.Unknown(reason)));
  }
}
