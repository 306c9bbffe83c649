package sys.storage.raft.core;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import sys.storage.raft.core.configuration.MemberId;

/** Tracks the membership change in progress, and the requests that wait for its commit. */
final class MembershipChanges {

  private final Node node;
  private final Removals removals;
  private final List<Waiting> waiting = new ArrayList<>();

  /**
   * Index of the last committed configuration that this leader has processed. It starts at 0, so a
   * new leader also notifies members that were removed before its term, such as the previous
   * leader.
   */
  private long completedIndex;

  MembershipChanges(Node node, Removals removals) {
    this.node = node;
    this.removals = removals;
  }

  /** The request is answered when the effective configuration is committed. */
  void await(long requestId, boolean alreadyDone) {
    var request = new Waiting(requestId, alreadyDone);
    if (node.isConfigurationCommitted()) {
      answer(request);
    } else {
      waiting.add(request);
    }
  }

  /** The commit index has moved. */
  void onCommit() {
    long index = node.effective().index();
    if (!node.isConfigurationCommitted() || index == completedIndex) {
      return;
    }
    completedIndex = index;
    waiting.forEach(this::answer);
    waiting.clear();
    node.log
        .configurationBefore(index)
        .ifPresent(before -> {
          var dropped = new TreeSet<MemberId>(before.members());
          dropped.removeAll(node.configuration().members());
          removals.announce(dropped);
        });
  }

  void refuseAll() {
    var refusal = new Refusal.LostLeadership(node.leader());
    waiting.forEach(request -> node.turn.refuse(request.requestId, refusal));
    waiting.clear();
  }

  private void answer(Waiting request) {
    node.turn.reply(
        new Reply.MembershipDone(
            request.requestId,
            request.alreadyDone,
            node.effective().index(),
            node.configuration()));
  }

  private record Waiting(long requestId, boolean alreadyDone) {}
}
