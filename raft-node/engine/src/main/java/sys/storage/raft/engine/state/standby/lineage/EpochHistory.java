package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The epochs that a cluster's data has passed through, like the timeline history of PostgreSQL.
 *
 * @param origin the id of the first epoch. Clusters with the same origin hold data that descends
 *     from the same original cluster
 * @param latest the most recent epochs, oldest first; empty until a standby has contacted the
 *     cluster
 */
public record EpochHistory(UUID origin, List<Epoch> latest) {

  /** The epochs of a cluster that never was a standby and never had one. */
  public static final EpochHistory NONE = new EpochHistory(new UUID(0, 0), List.of());

  private static final int KEPT = 100;

  public EpochHistory {
    latest = List.copyOf(latest);
  }

  public boolean isEmpty() {
    return latest.isEmpty();
  }

  /** The id of the current epoch, or the nil UUID if there is none. */
  public UUID id() {
    return isEmpty() ? NONE.origin : latest.getLast().id();
  }

  /** The number of the current epoch, or 0 if there is none. */
  public long number() {
    return isEmpty() ? 0 : latest.getLast().number();
  }

  /** See {@link Epoch#clockOffsetMillis}. */
  public long clockOffsetMillis() {
    return isEmpty() ? 0 : latest.getLast().clockOffsetMillis();
  }

  /** Returns these epochs followed by a new one. */
  public EpochHistory then(Epoch next) {
    var all = new ArrayList<>(latest.subList(latest.size() < KEPT ? 0 : 1, latest.size()));
    all.add(next);
    return new EpochHistory(isEmpty() ? next.id() : origin, all);
  }

  /** Whether the current epoch continues from the exact end of another cluster's current epoch. */
  public boolean continues(EpochHistory other) {
    return latest.size() > 1
        && latest.getLast().lossless()
        && latest.get(latest.size() - 2).id().equals(other.id());
  }

  /** Whether another cluster is still in one of the epochs before this cluster's current one. */
  public boolean hasLeft(EpochHistory other) {
    return !other.id().equals(id()) && indexOf(other.id()) >= 0;
  }

  /**
   * Explains why a cluster with these epochs must not replace its data with a snapshot of another
   * cluster.
   *
   * @param revision this cluster's current revision
   * @return empty if the cluster may load the snapshot
   */
  public Optional<String> refusalOf(EpochHistory source, long revision, long sourceRevision) {
    if (revision > 0 && (isEmpty() || !origin.equals(source.origin))) {
      return Optional.of(
          "this cluster has data of its own, which is not a copy of the primary's data: check the"
              + " endpoints, or create a new cluster as the standby");
    }
    if (hasLeft(source)) {
      return Optional.of(
          ("the cluster at the endpoints is a former primary: it is in epoch %d, and this cluster"
                  + " is in epoch %d. Promote this cluster, and make the other one its standby")
              .formatted(source.number(), number()));
    }
    if (sourceRevision < revision) {
      // Watches and informers rely on revisions that never decrease.
      return Optional.of(
          ("the primary is at revision %d, but this cluster is already at revision %d: create a"
                  + " new cluster as the standby")
              .formatted(sourceRevision, revision));
    }
    return Optional.empty();
  }

  /**
   * Finds the last revision that this cluster has in common with another.
   *
   * @param revision this cluster's current revision
   * @return 0 if the two share none of their latest epochs
   */
  public long lastCommonRevision(EpochHistory other, long revision) {
    for (int mine = latest.size() - 1; mine >= 0; mine--) {
      int theirs = other.indexOf(latest.get(mine).id());
      if (theirs >= 0) {
        return Math.min(revision, Math.min(endOf(mine), other.endOf(theirs)));
      }
    }
    return 0;
  }

  private long endOf(int index) {
    return index + 1 < latest.size() ? latest.get(index + 1).revisionBefore() : Long.MAX_VALUE;
  }

  private int indexOf(UUID id) {
    return latest.stream().map(Epoch::id).toList().indexOf(id);
  }

  /** Writes the origin (16), the number of epochs (1), and the epochs. */
  public void writeTo(DataOutput out) throws IOException {
    Uuids.write(origin, out);
    out.writeByte(latest.size());
    for (Epoch epoch : latest) {
      epoch.writeTo(out);
    }
  }

  /** Reads what {@link #writeTo} wrote. */
  public static EpochHistory readFrom(DataInput in) throws IOException {
    UUID origin = Uuids.read(in);
    var latest = new ArrayList<Epoch>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      latest.add(Epoch.readFrom(in));
    }
    return new EpochHistory(origin, latest);
  }
}
