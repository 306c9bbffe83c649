package sys.storage.raft.node.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.member.ReadIndexBatcher;
import sys.storage.raft.node.member.ReadResult;

/**
 * Determines when a member's state is fresh enough for a read, on a leader or a follower. A
 * follower asks the leader for a read index and waits until it has executed the log up to that
 * index. These two steps are called a round, and all waiting reads share one round.
 */
final class ReadBarrier {

  /** After a round times out, reads are forwarded to the leader for this long. */
  private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final RaftNode node;
  private final LeaderAccess leader;
  private final TimeoutSweeper roundLimit;
  private final ReadIndexBatcher<ReadResult> linearizable =
      new ReadIndexBatcher<>(() -> ask(false));
  private final ReadIndexBatcher<ReadResult> lease = new ReadIndexBatcher<>(() -> ask(true));
  private volatile long lateNanos = System.nanoTime() - REST_NANOS;

  /**
   * @param roundLimit times out a follower's round. A follower that is cut off from the leader
   *     could otherwise wait forever to reach the read index
   */
  ReadBarrier(RaftNode node, LeaderAccess leader, TimeoutSweeper roundLimit) {
    this.roundLimit = roundLimit;
    this.node = node;
    this.leader = leader;
  }

  /**
   * Returns whether the member can answer reads itself now. A leader always can. A follower can if
   * it is connected to the leader and no round has timed out recently.
   */
  boolean areHere(RaftMember member) {
    return member.status().role() == Role.LEADER
        || (System.nanoTime() - lateNanos > REST_NANOS && leader.isReady(member));
  }

  /**
   * Waits until the state is fresh enough for a read.
   *
   * @param byLease whether to trust the leader's lease instead of having a majority confirm the
   *     leader
   */
  CompletableFuture<ReadResult> await(RaftMember member, boolean byLease, Executor starter) {
    if (member.status().role() == Role.LEADER) {
      return member.readable(byLease, starter);
    }
    return member.readable(byLease ? lease : linearizable, starter);
  }

  private CompletableFuture<ReadResult> ask(boolean byLease) {
    RaftMember member = node.member().orElseThrow();
    CompletableFuture<ReadResult> round =
        leader.position(member, byLease).thenCompose(position -> executed(member, position));
    roundLimit.watch(round);
    return round.whenComplete(
        (_, failure) -> {
          if (failure instanceof TimeoutException) {
            lateNanos = System.nanoTime();
          }
        });
  }

  private static CompletableFuture<ReadResult> executed(RaftMember member, ReadResult position) {
    return position instanceof ReadResult.Ready(long index)
        ? member.awaitExecuted(index).thenApply(_ -> position)
        : CompletableFuture.completedFuture(position);
  }
}
