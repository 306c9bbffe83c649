package sys.storage.harness.simulation.invariant;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import sys.storage.harness.simulation.world.node.Command;
import sys.storage.harness.simulation.world.node.Write;
import sys.storage.raft.core.log.Entry;

/**
 * A command is executed once, however often it appears in the log. Every duplicate gets the reply
 * of the first execution, which contains the revision that it created (section 6.3).
 */
final class SessionsApplyOnce extends Invariant {

  private record Sequence(UUID client, long number) {}

  private final Map<Sequence, byte[]> replies = new HashMap<>();

  @Override
  protected void applied(MemberHistory member, Entry entry, byte[] reply, long stateHash) {
    if (entry.kind() == Entry.Kind.COMMAND
        && Command.decode(entry.payload()) instanceof Write write) {
      byte[] first = replies.putIfAbsent(new Sequence(write.client(), write.sequence()), reply);
      // A duplicate whose reply is no longer stored gets an empty reply and is not executed.
      boolean once =
          first == null ? reply.length > 0 : reply.length == 0 || Arrays.equals(first, reply);
      require(
          once,
          member,
          "command %d of client %s was executed again at %s",
          write.sequence(),
          write.client(),
          entry);
    }
  }
}
