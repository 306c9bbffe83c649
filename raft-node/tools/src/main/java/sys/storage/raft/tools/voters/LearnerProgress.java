package sys.storage.raft.tools.voters;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.TransferStatus;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Describes how far the learners are, and notices whether they advance. Not thread-safe. */
final class LearnerProgress {

  /** On a slow link, the answer to a heartbeat waits behind large messages. */
  private static final long SILENT_MILLIS = 30_000;

  private record Position(long matchIndex, long snapshotBytes) {}

  private final Map<Member, Position> positions = new HashMap<>();

  NotYet obstacle(List<NodeStatus.Peer> lagging, NodeStatus leader) {
    boolean moved = false;
    var text = new StringJoiner("; ");
    for (NodeStatus.Peer learner : lagging) {
      Optional<TransferStatus> transfer = leader.transferTo(learner.member());
      var now = new Position(learner.matchIndex(), transfer.map(TransferStatus::bytes).orElse(0L));
      Position before = positions.getOrDefault(learner.member(), now);
      moved |= now.matchIndex > before.matchIndex || now.snapshotBytes > before.snapshotBytes;
      positions.put(learner.member(), now);
      text.add(describe(learner, transfer));
    }
    return new NotYet(text.toString(), moved);
  }

  private static String describe(NodeStatus.Peer learner, Optional<TransferStatus> transfer) {
    String name = learner.member().name();
    if (learner.millisSinceContact() < 0 || learner.millisSinceContact() > SILENT_MILLIS) {
      return "the leader does not reach the peer port of " + name;
    }
    return transfer
        .map(it -> "%s receives the snapshot, %s".formatted(name, it.describe()))
        .orElseGet(() -> "%s is %d entries behind".formatted(name, learner.lag()));
  }
}
