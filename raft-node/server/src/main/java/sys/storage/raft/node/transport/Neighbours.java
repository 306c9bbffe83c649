package sys.storage.raft.node.transport;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;

/**
 * A member speaks only with those who run where it runs. A copy of a member's disk has its name,
 * its incarnation and its cluster id: nothing but the place tells the two apart.
 *
 * <p>Counter-example without it: a backup is restored into another namespace. The copy of demo-0
 * connects to the original's leader while the original restarts, and is taken for it; the leader
 * counts its acknowledgements, and the original, back again, lacks entries that it is said to have.
 */
public final class Neighbours {

  /** From this feature level on every member is of a release that names its place. */
  private static final int LEVEL = 5;

  private final Optional<String> here;
  private final BooleanSupplier allNameTheirs;

  /**
   * @param here empty where nothing tells
   * @param allNameTheirs whether no member can be of a release that names no place
   */
  Neighbours(Optional<String> here, BooleanSupplier allNameTheirs) {
    this.here = here;
    this.allNameTheirs = allNameTheirs;
  }

  public static Neighbours of(RaftNode node) {
    return new Neighbours(node.place(), new Level(node));
  }

  /** The value of {@link HandshakeHeaders#PLACE}. */
  String name() {
    return here.orElse("");
  }

  /**
   * Why there must be no connection with another node.
   *
   * @param there what it names; empty when it names nothing, as earlier releases do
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
        .map(
            place ->
                "it runs in '%s', but this member runs in '%s': one of them has a copy of the data"
                    .formatted(place, here.get()));
  }

  /**
   * Whether the level is in force. A member that has just started learns it from its own log: until
   * it has executed what it knew to be committed, it takes it for granted.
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
      return member.get().state().featureLevel() >= LEVEL
          || status.appliedIndex() < knownAtStart.getAsLong();
    }
  }
}
