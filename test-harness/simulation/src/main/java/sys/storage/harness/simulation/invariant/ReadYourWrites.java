package sys.storage.harness.simulation.invariant;

import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.raft.core.Role;

/**
 * A member acknowledges a write only when its own state has the write, so that the client's next
 * local read sees it. A removed member is exempt, because it executes no more entries.
 */
public final class ReadYourWrites extends Invariant {

  /** A member is about to acknowledge the write at this index. */
  public void acknowledges(SimulatedMember member, long index) {
    long applied = member.state().appliedIndex();
    require(
        applied >= index || member.status().role() == Role.RETIRED,
        member.id(),
        "acknowledges the write at index %d, but a local read sees only index %d",
        index,
        applied);
  }
}
