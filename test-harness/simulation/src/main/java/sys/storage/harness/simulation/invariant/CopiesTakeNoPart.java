package sys.storage.harness.simulation.invariant;

import sys.storage.raft.core.configuration.MemberId;

/**
 * A process started elsewhere from a copy of a member's disk must not become a member. The copy and
 * the original would both vote and acknowledge entries under one identity. Two votes in one term,
 * or an acknowledgement of entries that the original lacks, would break the guarantees of sections
 * 3.6 and 3.8.
 */
final class CopiesTakeNoPart extends Invariant {

  @Override
  protected void copied(MemberId original, boolean takesPart) {
    require(!takesPart, original, "a copy of its disk is a member as well");
  }
}
