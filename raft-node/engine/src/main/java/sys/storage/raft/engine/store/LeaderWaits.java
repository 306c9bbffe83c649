package sys.storage.raft.engine.store;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.member.Scheduler;

/**
 * Limits every wait for a leader's answer. A wait ends after {@link Store#TIMEOUT_MILLIS}, or when
 * the leader of a later term is known. Thread-safe.
 */
final class LeaderWaits {
  /**
   * The sweeps for which a write outlasts its leader's term. A leader that hands over still answers
   * its last writes, and the client prefers that answer to an unknown outcome.
   */
  private static final int GRACE_SWEEPS = 3;

  private static final RetryableRefusal UNCONFIRMED =
      new RetryableRefusal(
          RetryableRefusal.Why.NOT_LEADING, "no majority has confirmed the leader in time");

  private static final CommandResult LATE =
      new CommandResult.Unknown(
          "the write was not committed within %d ms, or before the leader changed; it may still be committed"
              .formatted(Store.TIMEOUT_MILLIS));

  private final NodeView node;
  private final TimeoutSweeper sweeper;

  /**
   * @param busy whether this member or its leader executes a long command
   */
  LeaderWaits(NodeView node, Scheduler scheduler, BooleanSupplier busy) {
    this.node = node;
    this.sweeper = new TimeoutSweeper(scheduler, Store.TIMEOUT_MILLIS, busy);
  }

  /** Returns the term of the known leader, or 0 if no leader is known. */
  long leaderTerm() {
    Optional<MemberView> member = node.view();
    if (member.isEmpty()) {
      return 0;
    }
    CoreStatus status = member.get().status();
    return status.leader().isPresent() ? status.term() : 0;
  }

  /**
   * Limits the wait for a write. The outcome is then unknown, so the write is never sent again.
   *
   * @param term this member's term before the request was sent
   */
  CompletableFuture<CommandResult> forWrite(long term, CompletableFuture<CommandResult> answer) {
    return sweeper.orElse(answer, new LeaderChange(term, GRACE_SWEEPS), LATE);
  }

  /** Limits the wait for a request that is safe to repeat. A lost answer becomes a refusal. */
  CompletableFuture<CommandResult> forRepeatable(
      long term, CompletableFuture<CommandResult> answer) {
    return sweeper
        .orElse(answer, new LeaderChange(term, 0), UNCONFIRMED)
        .thenApply(result ->
            result instanceof CommandResult.Unknown(String why)
                ? new RetryableRefusal(RetryableRefusal.Why.NOT_LEADING, why)
                : result);
  }

  /** Limits the wait for a read index. */
  CompletableFuture<ReadResult> forRead(long term, CompletableFuture<ReadResult> answer) {
    return sweeper.orElse(answer, new LeaderChange(term, 0), UNCONFIRMED);
  }

  private final class LeaderChange implements TimeoutSweeper.EarlyEnd {
    private final long term;
    private int sweepsLeft;

    private LeaderChange(long term, int graceSweeps) {
      this.term = term;
      this.sweepsLeft = graceSweeps;
    }

    @Override
    public boolean isReached(boolean busy) {
      if (leaderTerm() <= term) {
        return false;
      }
      if (sweepsLeft == 0) {
        return true;
      }
      sweepsLeft -= busy ? 0 : 1;
      return false;
    }
  }
}
