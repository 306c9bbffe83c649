package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * Decides how many entries the log keeps from before a snapshot. The log keeps a fixed tail. It
 * keeps a bounded number of additional entries for an active peer that needs them, because entries
 * are cheaper to send than a snapshot. It keeps all entries for a peer that is catching up from a
 * snapshot. The log keeps fewer entries when the volume is low on space. A peer that needs dropped
 * entries receives the snapshot.
 */
final class Compaction {

  /** The factor by which the tail may grow for slow peers. */
  private static final int PATIENCE = 4;

  /**
   * A slow peer may also lag by one entry per this many bytes of the snapshot. Large snapshots are
   * far apart, and expensive to send.
   */
  private static final int SNAPSHOT_BYTES_PER_ENTRY = 1 << 10;

  private final Node node;
  private final Applying applying;
  private final Safeguard safeguard;

  Compaction(Node node, Applying applying, Safeguard safeguard) {
    this.node = node;
    this.applying = applying;
    this.safeguard = safeguard;
  }

  void onSnapshotSaved(SnapshotMetadata snapshot, Optional<Leader> leader) {
    if (snapshot.index() == node.snapshot().index()) {
      node.snapshotSaved(snapshot); // a file that was written again may have another size
      return;
    }
    if (snapshot.index() < node.snapshot().index()
        || (node.isInstalling() && snapshot.index() > applying.handedOut())) {
      return; // a snapshot from the leader has superseded the member's own
    }
    if (snapshot.index() > applying.handedOut()
        || !node.log.matches(snapshot.index(), snapshot.term())) {
      safeguard.snapshotOutsideLog(
          "snapshot %d@%d does not match the log: entries up to %d were handed out, and the log has term %d at the snapshot's index"
              .formatted(
                  snapshot.index(),
                  snapshot.term(),
                  applying.handedOut(),
                  node.log.termAt(snapshot.index())));
      return;
    }
    node.snapshotSaved(snapshot);
    long trailing = node.options.trailingEntries();
    long needed =
        leader.map(leading -> leading.replication().slowestActiveMatch()).orElse(Long.MAX_VALUE);
    long longestTail =
        Math.max(PATIENCE * trailing, snapshot.sizeBytes() / SNAPSHOT_BYTES_PER_ENTRY);
    long upTo =
        Math.max(Math.min(snapshot.index() - trailing, needed), snapshot.index() - longestTail);
    if (leader.isPresent()) {
      upTo = Math.min(upTo, leader.get().replication().keptForCatchUps());
    }
    if (upTo >= node.log.firstIndex()) {
      node.log.compactTo(upTo);
      node.turn.compact(node.log.firstIndex() - 1);
    }
  }

  /**
   * Drops the entries that the volume has no space for. The compaction is requested again even if
   * the log in memory is already shorter, because the event shows that the log on disk is not.
   */
  void onLogTooLarge(long upTo) {
    long covered = Math.min(upTo, node.snapshot().index());
    if (covered >= node.log.firstIndex()) {
      node.log.compactTo(covered);
    }
    long compacted = Math.min(covered, node.log.firstIndex() - 1);
    if (compacted > 0) {
      node.turn.compact(compacted);
    }
  }
}
