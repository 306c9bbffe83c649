package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.replication.CatchUp;
import sys.storage.raft.core.replication.Progress;
import sys.storage.raft.core.replication.SnapshotTransfer;

/** Another member, as its leader sees it. */
final class Peer {

  final MemberId member;
  final Progress progress;
  final CatchUp catchUp;
  Optional<SnapshotTransfer> transfer = Optional.empty();

  /** A commit index that the last heartbeat omitted because the peer lacked entries; 0 if none. */
  long unheardCommit;

  /** The last commit index sent to the peer. The message may have been lost. */
  long toldCommit;

  /** When the peer first acknowledged the last entry that it holds. */
  long matchedNanos;

  /** The latest round of heartbeats that was sent to the peer. */
  long sentRound;

  long sentRoundNanos;

  /** The value of {@link #sentRound} when the last chunk or entry was sent. */
  private long roundBeforeData;

  /** The leader's last index when it began to replicate to the peer. */
  final long initialLastIndex;

  /** Whether the entries up to {@link #initialLastIndex} that the peer lacked were large. */
  boolean largeBacklog;

  /**
   * The least match of a peer that has caught up. An accepted probe proves nothing about the
   * entries that were left out of it, so the peer must acknowledge those too.
   */
  long leastCaughtUpMatch = 1;

  Peer(MemberId member, Progress progress, CatchUp catchUp) {
    this.member = member;
    this.progress = progress;
    this.catchUp = catchUp;
    this.initialLastIndex = progress.next() - 1;
  }

  void dataSent() {
    roundBeforeData = sentRound;
  }

  /**
   * Whether the peer has answered no heartbeat since the last chunk or entry was sent. An answer
   * does not prove a loss, because heartbeats can overtake data on a connection of their own.
   */
  boolean hasDataOnTheLink() {
    return progress.acknowledgedRound() <= roundBeforeData;
  }

  /** The index after which the peer needs the log. */
  long needsLogAfter() {
    return transfer.isPresent() ? transfer.get().snapshot().index() : progress.match();
  }

  /**
   * Whether the peer has installed the snapshot that it was sent. If the log was compacted beyond
   * that snapshot in the meantime, the peer needs a newer one next.
   */
  boolean holdsSnapshot(long match) {
    return transfer.filter(sent -> sent.snapshot().index() <= match).isPresent();
  }

  void leaveSnapshot() {
    transfer = Optional.empty();
    progress.becomeProbe();
  }
}
