package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.CoreStatus.PeerStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.configuration.MemberId;

/**
 * A leader keeps the log after a snapshot that a peer is receiving, unless its volume lacks room.
 * Otherwise a peer behind a slow link would need one snapshot after another, and never catch up.
 */
final class TransfersKeepTheirLog extends Invariant {

  private record Way(MemberId leader, MemberId peer) {}

  private final Map<Way, Long> sentSnapshots = new HashMap<>();

  @Override
  protected void turned(Turn turn) {
    for (Notice notice : turn.effects().notices()) {
      if (notice instanceof Notice.SnapshotSendStarted(MemberId peer, long index)) {
        sentSnapshots.put(new Way(turn.member().id(), peer), index);
      }
    }
    if (!turn.ledOn()
        || turn.after().snapshotIndex() == turn.before().snapshotIndex()
        || turn.events().stream().anyMatch(Event.LogTooLarge.class::isInstance)) {
      return;
    }
    for (PeerStatus peer : turn.after().peers()) {
      if (moves(turn.before(), peer.member()) && moves(turn.after(), peer.member())) {
        long sent = sentSnapshots.getOrDefault(new Way(turn.member().id(), peer.member()), 0L);
        require(
            turn.after().firstIndex() <= sent + 1 || turn.before().firstIndex() > sent + 1,
            turn.member(),
            "drops the entries before %d, while %s receives the snapshot at %d",
            turn.after().firstIndex(),
            peer.member().name(),
            sent);
      }
    }
  }

  private static boolean moves(CoreStatus leader, MemberId member) {
    return leader.peers().stream()
        .filter(peer -> peer.member().equals(member))
        .flatMap(peer -> peer.transfer().stream())
        .anyMatch(transfer -> transfer.bytesPerSecond() > 0);
  }
}
