package sys.storage.raft.server.peers.transport;

import java.util.Optional;
import sys.storage.raft.engine.member.RaftNode;

/**
 * Allows connections only with peers that run in the same place as this member. A member's place is
 * the Kubernetes namespace of its pod. A process that runs on a copy of a member's disk has that
 * member's name, incarnation and cluster id, so only the place distinguishes it from the original.
 *
 * <p>Without this check, a backup that is restored into another namespace could cause data loss.
 * Suppose that the restored demo-0 connects to the original leader while the original demo-0 is
 * restarting. The leader would mistake it for the original and count its acknowledgements. The
 * original demo-0 would then return without entries that the leader believes it has.
 */
public final class CopiedMemberGuard {

  private final Optional<String> here;

  /**
   * Creates the guard.
   *
   * @param here this member's place; empty if unknown
   */
  CopiedMemberGuard(Optional<String> here) {
    this.here = here;
  }

  public static CopiedMemberGuard of(RaftNode node) {
    return new CopiedMemberGuard(node.place());
  }

  /** The value of {@link HandshakeHeaders#PLACE}. */
  String name() {
    return here.orElse("");
  }

  /**
   * Returns why a connection with another node must be refused, or empty if it is allowed.
   *
   * @param there the place that the node reports; empty if it reports none
   */
  Optional<String> objection(Optional<String> there) {
    if (here.isEmpty()) {
      return Optional.empty();
    }
    if (there.isEmpty()) {
      return Optional.of(
          "it does not report where it runs, so it may have a copy of a member's data");
    }
    return there
        .filter(place -> !place.isEmpty() && !place.equals(here.get()))
        .map(place ->
            "it runs in '%s', but this member runs in '%s': one of them has a copy of the data"
                .formatted(place, here.get()));
  }
}
