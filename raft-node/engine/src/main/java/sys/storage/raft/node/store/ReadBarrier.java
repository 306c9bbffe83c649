package sys.storage.raft.node.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.member.ReadIndexBatcher;
import sys.storage.raft.node.member.ReadResult;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.member.Scheduler;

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

  private static final byte[] NOTHING = {};

  private final RaftNode node;
  private final RouteFinder routes;
  private final Scheduler clock;
  private final LeaderWaits waits;
  private final TimeoutSweeper lag;
  private final ReadIndexBatcher<ReadResult> linearizable =
      new ReadIndexBatcher<>(() -> round(ForwardedRequest.Kind.POSITION));
  private final ReadIndexBatcher<ReadResult> lease =
      new ReadIndexBatcher<>(() -> round(ForwardedRequest.Kind.POSITION_BY_LEASE));
  private volatile long laggingUntilNanos;

  /**
   * @param lag limits a follower's wait to reach the read index, because the follower may receive
   *     no entries
   */
  ReadBarrier(
      RaftNode node, RouteFinder routes, Scheduler clock, LeaderWaits waits, TimeoutSweeper lag) {
    this.node = node;
    this.routes = routes;
    this.clock = clock;
    this.waits = waits;
    this.lag = lag;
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

  private CompletableFuture<ReadResult> round(ForwardedRequest.Kind kind) {
    RaftMember member = node.member().orElseThrow();
    CoreStatus status = member.status();
    if (status.role() == Role.RETIRED
        || !(routes.find(member, Route.Need.READ) instanceof Route.Linked route)) {
      return CompletableFuture.completedFuture(RouteFinder.UNREACHABLE);
    }
    return waits
        .forRead(
            status.term(),
            route.link().ask(kind, NOTHING, Runnable::run).thenApply(ForwardedResponse::toRead))
        .thenCompose(position -> executed(member, position));
  }

  private CompletableFuture<ReadResult> executed(RaftMember member, ReadResult position) {
    if (!(position instanceof ReadResult.Ready(long index))) {
      return CompletableFuture.completedFuture(position);
    }
    CompletableFuture<Long> executed = member.awaitExecuted(index);
    lag.watch(executed);
    return executed.handle((_, failure) -> failure == null ? position : fellBehind(failure));
  }

  private ReadResult fellBehind(Throwable failure) {
    TimeoutSweeper.requireTimeout(failure);
    laggingUntilNanos = clock.nanos() + LAGGING_NANOS;
    return BEHIND;
  }
}
