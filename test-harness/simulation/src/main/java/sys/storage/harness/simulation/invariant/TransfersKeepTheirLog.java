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

  /** A first transfer counts as moving for so long, even if no chunk is confirmed yet. */
  private static final int YOUNG_TIMEOUTS = 30;

  private record Start(long snapshotIndex, long nanos) {}

  private record Way(MemberId leader, MemberId peer) {}

  private final Map<Way, Start> starts = new HashMap<>();

  @Override
  protected void turned(Turn turn) {
    for (Notice notice : turn.effects().notices()) {
      if (notice instanceof Notice.SnapshotSendStarted(MemberId peer, long index)) {
        starts.put(new Way(turn.member().id(), peer), new Start(index, now(turn)));
      }
    }
    if (!turn.ledOn()
        || turn.after().snapshotIndex() == turn.before().snapshotIndex()
        || turn.events().stream().anyMatch(Event.LogTooLarge.class::isInstance)) {
      return;
    }
    for (PeerStatus peer : turn.after().peers()) {
      Start start = starts.get(new Way(turn.member().id(), peer.member()));
      if (start == null) {
        continue;
      }
      long timeoutNanos = turn.member().options().electionTimeoutNanos();
      boolean young = now(turn) - start.nanos < YOUNG_TIMEOUTS * timeoutNanos;
      if (moves(turn.before(), peer.member(), young) && moves(turn.after(), peer.member(), young)) {
        long sent = start.snapshotIndex;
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

  private static boolean moves(CoreStatus leader, MemberId member, boolean young) {
    return leader.peers().stream()
        .filter(peer -> peer.member().equals(member))
        .flatMap(peer -> peer.transfer().stream())
        .anyMatch(transfer -> transfer.bytesPerSecond() > 0 || (young && transfer.attempt() == 1));
  }

  private static long now(Turn turn) {
    return turn.events().getFirst() instanceof Event.Tick(long nanos, long _, long _) ? nanos : 0;
  }
}
