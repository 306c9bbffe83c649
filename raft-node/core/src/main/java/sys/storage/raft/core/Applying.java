package sys.storage.raft.core;

import java.util.ArrayDeque;
import java.util.List;
import sys.storage.raft.core.Effects.ToApply;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * Hands committed entries to the state machine, a bounded amount at a time.
 *
 * <p>An entry is handed out only when it is also on this node's disk. Otherwise a snapshot could be
 * ahead of the log after a crash.
 */
final class Applying {

  /** More entries from the disk would outlive the young generation, and make the heap grow. */
  private static final long REPLAY_BYTES = 1 << 20;

  private final Node node;
  private final ArrayDeque<Handed> outstanding = new ArrayDeque<>();
  private long outstandingBytes;
  private long handedOut;
  private long applied;

  Applying(Node node, long snapshotIndex) {
    this.node = node;
    this.handedOut = snapshotIndex;
    this.applied = snapshotIndex;
  }

  long applied() {
    return applied;
  }

  /**
   * The last index handed to the state machine, which may have applied it without reporting yet.
   */
  long handedOut() {
    return handedOut;
  }

  /** The state machine has executed everything up to the index. */
  void applied(long index) {
    if (index > handedOut) {
      throw new InvariantViolation(
          "entry %d was reported as applied, but only entries up to %d were handed out"
              .formatted(index, handedOut));
    }
    applied = Math.max(applied, index);
    while (!outstanding.isEmpty() && outstanding.getFirst().lastIndex <= index) {
      outstandingBytes -= outstanding.removeFirst().bytes;
    }
  }

  /** Tells the state machine to replace its whole state with the snapshot. */
  void restore(SnapshotMetadata snapshot) {
    outstanding.clear();
    outstandingBytes = 0;
    handedOut = snapshot.index();
    node.turn.apply(new ToApply.Restore(snapshot));
  }

  void handOut() {
    long ready = Math.min(node.commit(), node.durability.durableIndex());
    long most = node.options.maxApplyBytes();
    long room =
        (node.log.isInMemory(handedOut + 1) ? most : Math.min(most, REPLAY_BYTES))
            - outstandingBytes;
    while (handedOut < ready && room > 0) {
      List<Entry> entries = node.log.entries(handedOut + 1, ready, room);
      long bytes = 0;
      for (Entry entry : entries) {
        bytes += entry.size();
      }
      handedOut = entries.getLast().index();
      outstanding.add(new Handed(handedOut, bytes));
      outstandingBytes += bytes;
      room -= bytes;
      node.turn.apply(new ToApply.Entries(entries));
    }
  }

  private record Handed(long lastIndex, long bytes) {}
}
