package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * A cluster's role, and the commands that change it within one epoch. A standby also tracks this
 * state for its primary, because it must skip the writes that the primary refused.
 *
 * @param version increases with each change of the role, so that a delayed command has no effect
 * @param successor the id of the cluster that has taken over, if any. If present, the epoch has
 *     ended, and only that cluster may continue with the next revision
 */
public record ClusterRoleState(ClusterRole role, long version, Optional<UUID> successor) {

  /** The role state of a primary at the start of its epoch. */
  public static ClusterRoleState primary(long version) {
    return new ClusterRoleState(ClusterRole.PRIMARY, version, Optional.empty());
  }

  public boolean acceptsWrites() {
    return role == ClusterRole.PRIMARY;
  }

  /** Whether a successor has ended the epoch. */
  public boolean hasEnded() {
    return successor.isPresent();
  }

  /** Returns this state without its successor, for a cluster that no longer owns an epoch. */
  public ClusterRoleState withoutEpoch() {
    return new ClusterRoleState(role, version, Optional.empty());
  }

  /** Returns the state after a role change. */
  public ClusterRoleState after(StandbyCommand.RoleChange change) {
    if (change.roleVersion() != version) {
      return this;
    }
    return switch (change) {
      case StandbyCommand.Follow _ ->
          role == ClusterRole.STANDBY ? this : become(ClusterRole.STANDBY);
      case StandbyCommand.Promote _ ->
          role == ClusterRole.STANDBY ? become(ClusterRole.PROMOTING) : this;
      case StandbyCommand.RestartSwitch _ -> role == ClusterRole.PROMOTING ? become(role) : this;
    };
  }

  /**
   * Ends the epoch that this cluster owns, and fences the cluster if it still accepts writes. Has
   * no effect if the command is outdated, or comes from a cluster whose data has a different
   * {@linkplain EpochHistory#origin origin}.
   */
  public ClusterRoleState after(StandbyCommand.HandOver handOver, EpochHistory epochs) {
    if (hasEnded() || !handOver.ends(epochs)) {
      return this;
    }
    ClusterRoleState stopped = acceptsWrites() ? become(ClusterRole.FENCED) : this;
    return new ClusterRoleState(stopped.role, stopped.version, Optional.of(handOver.successor()));
  }

  /**
   * Lets the cluster that owns the current epoch accept writes again, provided that no successor
   * has ended the epoch meanwhile.
   */
  public ClusterRoleState after(StandbyCommand.TakeOver takeOver) {
    return awaits(takeOver) && !hasEnded() ? become(ClusterRole.PRIMARY) : this;
  }

  /** Whether the command completes the promotion that is in progress. */
  public boolean awaits(StandbyCommand.TakeOver takeOver) {
    return role == ClusterRole.PROMOTING && takeOver.roleVersion() == version;
  }

  private ClusterRoleState become(ClusterRole next) {
    return new ClusterRoleState(next, version + 1, successor);
  }

  @SuppressWarnings("EnumOrdinal") // The order of the roles is part of the format.
  void writeTo(DataOutput out) throws IOException {
    out.writeByte(role.ordinal());
    out.writeLong(version);
    out.writeBoolean(successor.isPresent());
    if (successor.isPresent()) {
      Uuids.write(successor.get(), out);
    }
  }

  @SuppressWarnings("EnumOrdinal") // The order of the roles is part of the format.
  static ClusterRoleState readFrom(DataInput in) throws IOException {
    int role = in.readUnsignedByte();
    if (role >= ClusterRole.values().length) {
      throw new IOException("the cluster has the unknown role " + role);
    }
    return new ClusterRoleState(
        ClusterRole.values()[role],
        in.readLong(),
        in.readBoolean() ? Optional.of(Uuids.read(in)) : Optional.empty());
  }
}
