package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import sys.storage.harness.simulation.world.node.Command;
import sys.storage.harness.simulation.world.node.Write;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;

/**
 * One request of a client commits at most one log entry, and a refused request commits none. This
 * invariant counts entries, because the session table would hide a second execution.
 */
public final class WritesAreSentOnce extends Invariant {

  /** For each write, the requests that were neither refused nor matched by a committed entry. */
  private final Map<Write, Integer> open = new HashMap<>();

  private long executedIndex;

  /** A client's request has arrived at a member. */
  public void requested(Write write) {
    open.merge(write, 1, Integer::sum);
  }

  /** A member says that a request has had no effect, and never will. */
  public void refused(MemberId member, Write write) {
    settle(member, write);
  }

  @Override
  protected void applied(MemberHistory member, Entry entry, byte[] reply, long stateHash) {
    if (entry.index() <= executedIndex) {
      return;
    }
    executedIndex = entry.index();
    if (entry.kind() == Entry.Kind.COMMAND
        && Command.decode(entry.payload()) instanceof Write write
        && open.containsKey(write)) {
      settle(member.id(), write);
    }
  }

  private void settle(MemberId member, Write write) {
    require(
        open.merge(write, -1, Integer::sum) >= 0,
        member,
        "%s has more committed entries than requests that were not refused",
        write);
  }
}
