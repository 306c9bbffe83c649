package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Witness;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The read index that a leader returns covers every entry that any member knew to be committed when
 * the read arrived. To commit more, a later leader would first have to replace this one. This
 * leader's heartbeat round would then fail, and its lease would no longer be valid (sections 6.4
 * and 6.4.1). The check is stricter than what clients can observe, because it includes entries that
 * no client has been told about.
 */
final class ReadsSeeCommitted extends Invariant {

  private final History history;
  private final Map<MemberId, Map<Long, Long>> committedAtRead = new HashMap<>();

  private final Map<MemberId, TreeMap<Long, Long>> committedAtNewTerm = new HashMap<>();

  ReadsSeeCommitted(History history) {
    this.history = history;
  }

  @Override
  protected void started(MemberHistory member) {
    committedAtRead.remove(member.id());
  }

  @Override
  protected void turned(Turn turn) {
    for (Event event : turn.events()) {
      if (event instanceof Event.Read read) {
        waiting(turn)
            .put(
                read.requestId(),
                read.witness()
                    .flatMap(this::committedOnLeavingTerm)
                    .orElseGet(history::lastCommitted));
      }
    }
    committedAtNewTerm
        .computeIfAbsent(turn.member().id(), _ -> new TreeMap<>())
        .putIfAbsent(turn.after().term(), history.lastCommitted());
    for (Reply reply : turn.effects().replies()) {
      Long committed = waiting(turn).remove(reply.requestId());
      if (committed != null && reply instanceof Reply.ReadReady(long _, long readIndex)) {
        require(
            readIndex >= committed,
            turn.member(),
            "lets a read see entries up to %d in term %d, and %d was committed before it came",
            readIndex,
            turn.after().term(),
            committed);
      }
    }
  }

  /** A follower's read began before the follower left its term, even if it arrives later. */
  private Optional<Long> committedOnLeavingTerm(Witness witness) {
    return Optional.ofNullable(committedAtNewTerm.get(witness.member()))
        .map(byTerm -> byTerm.higherEntry(witness.term()))
        .map(Map.Entry::getValue);
  }

  private Map<Long, Long> waiting(Turn turn) {
    return committedAtRead.computeIfAbsent(turn.member().id(), _ -> new HashMap<>());
  }
}
