package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.StandbyStatus.Diverged;
import sys.storage.raft.client.admin.StandbyStatus.Promotion;

/**
 * Where a cluster's data comes from, and whether the cluster may change it. Part of the replicated
 * state.
 *
 * @param position how far this cluster has copied the primary's log; empty if this cluster owns the
 *     current epoch
 * @param standbyTerm the latest term in which a standby contacted this cluster; 0 if none has done
 *     so in this epoch
 * @param etcd present if the primary is an etcd, and during the epoch that took over from it
 */
public record Lineage(
    EpochHistory epochs,
    ClusterRoleState standing,
    Optional<ReplicationPosition> position,
    long standbyTerm,
    Optional<Promotion> promotion,
    Optional<Diverged> diverged,
    KnownStandbys standbys,
    Optional<EtcdSource> etcd) {

  /** The lineage of a cluster that never was a standby and never had one. */
  public static final Lineage NONE =
      new Lineage(
          EpochHistory.NONE,
          ClusterRoleState.primary(0),
          Optional.empty(),
          0,
          Optional.empty(),
          Optional.empty(),
          KnownStandbys.NONE,
          Optional.empty());

  public ClusterRole role() {
    return standing.role();
  }

  /** Whether the writes of the current epoch are in this cluster's own log. */
  public boolean ownsEpoch() {
    return position.isEmpty();
  }

  /** Whether standbys can copy from this cluster. A standby cannot have standbys of its own. */
  public boolean isSource() {
    return ownsEpoch() && !epochs.isEmpty();
  }

  /** The cluster that has ended the current epoch, as far as this cluster knows. */
  public Optional<UUID> successor() {
    return position.map(ReplicationPosition::owner).orElse(standing).successor();
  }

  /** Whether this cluster was promoted, and the former primary may still accept writes. */
  public boolean mustFenceFormer() {
    return standing.acceptsWrites() && promotion.filter(it -> !it.formerFenced()).isPresent();
  }

  /** Whether the data is a copy of an etcd that further revisions can extend. */
  public boolean canExtendEtcdCopy() {
    return hasEtcdCopy() && position.orElseThrow().index() != ReplicationPosition.CONTRADICTED;
  }

  /** Whether this cluster has itself loaded etcd's data, unlike one restored from its backup. */
  public boolean hasEtcdCopy() {
    return etcd.isPresent()
        && position.filter(it -> it.index() != ReplicationPosition.UNKNOWN).isPresent();
  }

  public EtcdFindings etcdFindings() {
    return etcd.map(EtcdSource::findings).orElse(EtcdFindings.NONE);
  }

  /** Whether the data is the complete copy of an etcd whose writes are stopped. */
  public boolean isSealed() {
    return etcd.filter(EtcdSource::sealed).isPresent();
  }

  /**
   * Explains why this cluster must not copy from an etcd. Both revisions are in the internal
   * numbering.
   *
   * @return empty if the cluster may copy from it
   */
  public Optional<String> refusalOfEtcd(long clusterId, long revision, long sourceRevision) {
    if (etcd.isEmpty()) {
      return revision == 0 && epochs.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "this cluster has data of its own, which is not a copy of etcd's data: create a new cluster to follow etcd");
    }
    if (ownsEpoch()) {
      return Optional.of(
          "this cluster has already taken over from etcd: promote it again. To go back to etcd, use raft-node export");
    }
    if (etcd.get().clusterId() != clusterId) {
      return Optional.of(
          "the etcd at the endpoints has the cluster ID %x, but this cluster is a copy of %x: check the endpoints, or create a new cluster to follow it"
              .formatted(clusterId, etcd.get().clusterId()));
    }
    if (sourceRevision < revision) {
      return Optional.of(
          "etcd's revision went back, and is %d behind this cluster's: if etcd was restored, create a new cluster to follow it"
              .formatted(revision - sourceRevision));
    }
    return Optional.empty();
  }

  public Lineage with(EtcdSource next) {
    return new Lineage(
        epochs, standing, position, standbyTerm, promotion, diverged, standbys, Optional.of(next));
  }

  public Lineage with(ClusterRoleState next) {
    return new Lineage(epochs, next, position, standbyTerm, promotion, diverged, standbys, etcd);
  }

  public Lineage with(Promotion next) {
    return new Lineage(
        epochs, standing, position, standbyTerm, Optional.of(next), diverged, standbys, etcd);
  }

  public Lineage with(Diverged next) {
    return new Lineage(
        epochs, standing, position, standbyTerm, promotion, Optional.of(next), standbys, etcd);
  }

  public Lineage with(KnownStandbys next) {
    return new Lineage(epochs, standing, position, standbyTerm, promotion, diverged, next, etcd);
  }

  /**
   * Whether a standby exists that has not contacted this cluster in a term, and may have taken
   * over.
   */
  public boolean awaitsStandbyIn(long term) {
    return (standbyTerm > 0 && standbyTerm < term)
        || standbys.terms().values().stream().anyMatch(called -> called < term);
  }

  /** Records that a standby has contacted this cluster. */
  public Lineage seenIn(long term) {
    return new Lineage(epochs, standing, position, term, promotion, diverged, standbys, etcd);
  }

  /** The lineage of a cluster that has copied another cluster's log up to a position. */
  public Lineage copying(EpochHistory source, ReplicationPosition reached) {
    return new Lineage(
        source,
        standing.withoutEpoch(),
        Optional.of(reached),
        0,
        Optional.empty(),
        diverged,
        KnownStandbys.NONE,
        Optional.empty());
  }

  /** The lineage of a primary that has just started an epoch. */
  public Lineage owning(EpochHistory started, long roleVersion) {
    return new Lineage(
        started,
        ClusterRoleState.primary(roleVersion),
        Optional.empty(),
        0,
        Optional.empty(),
        diverged,
        KnownStandbys.NONE,
        Optional.empty());
  }

  /**
   * Writes the fields in order, without the standbys and the etcd. An optional field is 1 followed
   * by its value, or 0 if empty.
   */
  public void writeTo(DataOutput out) throws IOException {
    epochs.writeTo(out);
    standing.writeTo(out);
    out.writeBoolean(position.isPresent());
    if (position.isPresent()) {
      position.get().writeTo(out);
    }
    out.writeLong(standbyTerm);
    out.writeBoolean(promotion.isPresent());
    if (promotion.isPresent()) {
      out.writeLong(promotion.get().revision());
      out.writeBoolean(promotion.get().lossless());
      out.writeBoolean(promotion.get().formerFenced());
    }
    out.writeBoolean(diverged.isPresent());
    if (diverged.isPresent()) {
      out.writeLong(diverged.get().afterRevision());
      out.writeLong(diverged.get().lastRevision());
    }
  }

  /** Reads what {@link #writeTo} wrote. */
  public static Lineage readFrom(DataInput in) throws IOException {
    return new Lineage(
        EpochHistory.readFrom(in),
        ClusterRoleState.readFrom(in),
        in.readBoolean() ? Optional.of(ReplicationPosition.readFrom(in)) : Optional.empty(),
        in.readLong(),
        in.readBoolean()
            ? Optional.of(new Promotion(in.readLong(), in.readBoolean(), in.readBoolean()))
            : Optional.empty(),
        in.readBoolean()
            ? Optional.of(new Diverged(in.readLong(), in.readLong()))
            : Optional.empty(),
        KnownStandbys.NONE,
        Optional.empty());
  }
}
