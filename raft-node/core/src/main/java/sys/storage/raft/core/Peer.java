package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.replication.Progress;
import sys.storage.raft.core.replication.SnapshotTransfer;

/** Another member, as its leader sees it. */
final class Peer {

  final MemberId member;
  final Progress progress;
  Optional<SnapshotTransfer> transfer = Optional.empty();

  /** A commit index that the last heartbeat omitted because the peer lacked entries; 0 if none. */
  long unheardCommit;

  /** The last commit index sent to the peer. The message may have been lost. */
  long toldCommit;

  /** When the peer first acknowledged the last entry that it holds. */
  long matchedNanos;

  Peer(MemberId member, Progress progress) {
    this.member = member;
    this.progress = progress;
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
