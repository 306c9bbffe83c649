package sys.storage.raft.engine.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.ReadIndexBatcher;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.member.Scheduler;

/**
 * Determines when a member's state is fresh enough for a read, on a leader or a follower. A
 * follower asks the leader for a read index and waits until it has executed the log up to that
 * index. These two steps are called a round, and all waiting reads share one round.
 */
final class ReadBarrier {
  /** A follower that has not reached a read index in time counts as lagging for this long. */
  private static final long LAGGING_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final RetryableRefusal BEHIND =
      new RetryableRefusal(RetryableRefusal.Why.NOT_LEADING, "this member lags behind the leader");

  private final RaftNode node;
  private final RouteFinder routes;
  private final Scheduler clock;
  private final LeaderWaits waits;
  private final TimeoutSweeper lag;
  private final TimeoutSweeper catchUp;
  private final ReadIndexBatcher<ReadResult> linearizable =
      new ReadIndexBatcher<>(next -> round(ForwardedRequest.Kind.POSITION, next));
  private final ReadIndexBatcher<ReadResult> lease =
      new ReadIndexBatcher<>(next -> round(ForwardedRequest.Kind.POSITION_BY_LEASE, next));
  private volatile long laggingUntilNanos;

  /**
   * @param lag limits a follower's wait to reach the read index, because the follower may receive
   *     no entries
   * @param catchUp limits that wait instead if the follower executes a command that has delayed the
   *     leader too
   */
  ReadBarrier(
      RaftNode node,
      RouteFinder routes,
      Scheduler clock,
      LeaderWaits waits,
      TimeoutSweeper lag,
      TimeoutSweeper catchUp) {
    this.node = node;
    this.routes = routes;
    this.clock = clock;
    this.waits = waits;
    this.lag = lag;
    this.catchUp = catchUp;
    this.laggingUntilNanos = clock.nanos();
  }

  /** Returns whether the member's state is unlikely to reach a read index soon. */
  boolean isBehind(MemberView member) {
    Role role = member.status().role();
    return role == Role.RETIRED || (role != Role.LEADER && clock.nanos() - laggingUntilNanos < 0);
  }

  /**
   * Waits until the state is fresh enough for a read.
   *
   * @param byLease whether to trust the leader's lease instead of having a majority confirm the
   *     leader
   */
  CompletableFuture<ReadResult> await(RaftMember member, boolean byLease, Executor starter) {
    CoreStatus status = member.status();
    return waits.forRead(
        status.term(),
        status.role() == Role.LEADER
            ? member.readable(byLease, starter)
            : member.readable(byLease ? lease : linearizable, starter));
  }

  private CompletableFuture<ReadResult> round(ForwardedRequest.Kind kind, Runnable letNextBegin) {
    RaftMember member = node.member().orElseThrow();
    CoreStatus status = member.status();
    if (status.role() == Role.RETIRED || !(routes.find(member) instanceof Route.Linked route)) {
      return CompletableFuture.completedFuture(RouteFinder.UNREACHABLE);
    }
    CompletableFuture<ReadResult> answer =
        waits.forRead(
            status.term(),
            route
                .link()
                .ask(kind, WitnessCodec.encode(member.witness()), Runnable::run)
                .thenApply(ForwardedResponse::toRead));
    // The leader answers when it has executed its log, so a long command delays the answer.
    CompletableFuture<Boolean> answeredInTime =
        lag.orElse(answer.thenApply(_ -> true), TimeoutSweeper.EarlyEnd.NEVER, false);
    return answeredInTime.thenCompose(inTime -> {
      if (!inTime) {
        letNextBegin.run();
      }
      return answer.thenCompose(
          position -> executed(member, position, !inTime && member.executesLong() ? catchUp : lag));
    });
  }

  private CompletableFuture<ReadResult> executed(
      RaftMember member, ReadResult position, TimeoutSweeper limit) {
    if (!(position instanceof ReadResult.Ready(long index))) {
      return CompletableFuture.completedFuture(position);
    }
    CompletableFuture<Long> executed = member.awaitExecuted(index);
    limit.watch(executed);
    return executed.handle((_, failure) -> failure == null ? position : fellBehind(failure));
  }

  private ReadResult fellBehind(Throwable failure) {
    TimeoutSweeper.requireTimeout(failure);
    laggingUntilNanos = clock.nanos() + LAGGING_NANOS;
    return BEHIND;
  }
}
