package sys.storage.raft.node.transport;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;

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
  private final BooleanSupplier allNameTheirs;

  /**
   * Creates the guard.
   *
   * @param here this member's place; empty if unknown
   * @param allNameTheirs whether every member is known to run a release that reports its place
   */
  CopiedMemberGuard(Optional<String> here, BooleanSupplier allNameTheirs) {
    this.here = here;
    this.allNameTheirs = allNameTheirs;
  }

  public static CopiedMemberGuard of(RaftNode node) {
    return new CopiedMemberGuard(node.place(), new Level(node));
  }

  /** The value of {@link HandshakeHeaders#PLACE}. */
  String name() {
    return here.orElse("");
  }

  /**
   * Returns why a connection with another node must be refused, or empty if it is allowed.
   *
   * @param there the place that the node reports; empty if it reports none, as earlier releases do
   */
  Optional<String> objection(Optional<String> there) {
    if (here.isEmpty()) {
      return Optional.empty();
    }
    if (there.isEmpty()) {
      return allNameTheirs.getAsBoolean()
          ? Optional.of(
              "it does not report where it runs, unlike all members of this cluster: it runs an earlier release and has a copy of a member's data")
          : Optional.empty();
    }
    return there
        .filter(place -> !place.isEmpty() && !place.equals(here.get()))
        .map(place ->
            "it runs in '%s', but this member runs in '%s': one of them has a copy of the data"
                .formatted(place, here.get()));
  }

  /**
   * Reports whether the cluster has reached the feature level {@link
   * FeatureLevel#MEMBER_LOCATIONS}. A member that has just started learns the level only by
   * replaying its log. Until it has executed all entries that it knew to be committed at startup,
   * the answer is therefore true, which is the stricter choice.
   */
  private static final class Level implements BooleanSupplier {

    private final RaftNode node;
    private volatile OptionalLong knownAtStart = OptionalLong.empty();

    Level(RaftNode node) {
      this.node = node;
    }

    @Override
    public boolean getAsBoolean() {
      Optional<RaftMember> member = node.member();
      if (member.isEmpty()) {
        return false;
      }
      CoreStatus status = member.get().status();
      if (knownAtStart.isEmpty()) {
        knownAtStart = OptionalLong.of(status.commitIndex());
      }
      return FeatureLevel.MEMBER_LOCATIONS.isActiveAt(member.get().state().featureLevel())
          || status.appliedIndex() < knownAtStart.getAsLong();
    }
  }
}
