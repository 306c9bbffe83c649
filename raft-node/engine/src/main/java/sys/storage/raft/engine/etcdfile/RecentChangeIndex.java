package sys.storage.raft.engine.etcdfile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.state.keyspace.offheap.ByteRing;
import sys.storage.raft.engine.state.standby.DataTooLarge;

/**
 * The latest revisions of an etcd database, as far back as they are complete and this store can
 * hold them. The index is off-heap, and keys and values stay in the file. Revisions are in the
 * internal numbering. Not thread-safe.
 *
 * <p>A slot has the revision (8), the change's size in a snapshot (4), whether it is a deletion
 * (1), its location, and that of the version it replaced.
 */
final class RecentChangeIndex implements AutoCloseable {

  private static final int SIZE_AT = Long.BYTES;
  private static final int DELETION_AT = SIZE_AT + Integer.BYTES;
  private static final int LOCATION_AT = DELETION_AT + 1;
  private static final int REPLACED_AT = LOCATION_AT + VersionLocation.BYTES;
  private static final int SLOT_BYTES = REPLACED_AT + VersionLocation.BYTES;

  /** About how much larger a change is in a member's memory than in a snapshot. */
  private static final int OVERHEAD_BYTES = 24;

  /** Limits the index to less than 50 MB. */
  private static final int MAX_CHANGES = 1_000_000;

  private static final VersionLocation NOWHERE = new VersionLocation(0, 0, 0, false);

  private final ByteRing slots = new ByteRing();
  private final long roomBytes;
  private long forgotten;
  private long newest;
  private long bodyBytes;

  /** Creates an index of as many changes as a member can keep in this much memory. */
  RecentChangeIndex(long roomBytes) {
    this.roomBytes = roomBytes;
  }

  /** Adds the file's next change. */
  void add(
      long revision,
      int keyBytes,
      boolean deletion,
      VersionLocation location,
      Optional<VersionLocation> replaced) {
    if (revision > newest + 1) {
      forgetUpTo(revision - 1);
    }
    newest = revision;
    Optional<Long> replacedBytes = replaced.map(VersionLocation::valueBytes);
    if (!DataTooLarge.fits(keyBytes, replacedBytes.orElse(0L))
        || (deletion && replaced.isEmpty())) {
      forgetUpTo(revision);
    }
    if (revision <= forgotten) {
      return;
    }
    long bytes = SnapshotBody.Writer.changeBytes(keyBytes, replacedBytes);
    ByteBuffer slot =
        ByteBuffer.allocate(SLOT_BYTES)
            .putLong(revision)
            .putInt((int) bytes)
            .put((byte) (deletion ? 1 : 0))
            .put(location.encode())
            .put(replaced.orElse(NOWHERE).encode());
    slots.append(slot.array(), SLOT_BYTES);
    bodyBytes += bytes;
    shrinkTo(roomBytes);
  }

  /** Drops the changes up to and including a revision. */
  void forgetUpTo(long revision) {
    forgotten = Math.max(forgotten, revision);
    while (size() > 0 && revisionAt(slots.start()) <= forgotten) {
      dropFirst();
    }
  }

  /** Drops the oldest revisions until a member can keep the others in this much memory. */
  void shrinkTo(long memoryBytes) {
    while (size() > MAX_CHANGES || bodyBytes + size() * OVERHEAD_BYTES > memoryBytes) {
      forgetUpTo(revisionAt(slots.start()));
    }
  }

  /** The index has all changes after this revision. */
  long forgotten() {
    return forgotten;
  }

  /** Returns the oldest revision that stays readable under the history limits. */
  long oldestWithin(HistoryLimits limits) {
    long bytes = 0;
    for (long slot = slots.end() - SLOT_BYTES; slot >= slots.start(); slot -= SLOT_BYTES) {
      bytes += sizeAt(slot) + OVERHEAD_BYTES;
      if (bytes > limits.historyBytes() || newest - revisionAt(slot) >= limits.historyRevisions()) {
        return revisionAt(slot);
      }
    }
    return forgotten;
  }

  /** Returns the number of changes. */
  long size() {
    return (slots.end() - slots.start()) / SLOT_BYTES;
  }

  /** Returns the size of the changes in a snapshot. */
  long bodyBytes() {
    return bodyBytes;
  }

  /** Reads the oldest change from the file, and removes it from the index. */
  HistoryRecord takeFirst(BoltFile file) throws IOException {
    long slot = slots.start();
    byte[] key = VersionLocation.decode(slots, slot + LOCATION_AT).readKey(file);
    VersionLocation replaced = VersionLocation.decode(slots, slot + REPLACED_AT);
    var change =
        new HistoryRecord(
            revisionAt(slot),
            HistoryRecord.NONE,
            HistoryRecord.NONE,
            slots.number(slot + DELETION_AT, 1) != 0,
            Key.of(key),
            replaced.equals(NOWHERE) ? Optional.empty() : Optional.of(replaced.read(file, key)));
    dropFirst();
    return change;
  }

  private void dropFirst() {
    bodyBytes -= sizeAt(slots.start());
    slots.dropBefore(slots.start() + SLOT_BYTES);
  }

  private long revisionAt(long slot) {
    return slots.number(slot, Long.BYTES);
  }

  private long sizeAt(long slot) {
    return slots.number(slot + SIZE_AT, Integer.BYTES);
  }

  @Override
  public void close() {
    slots.close();
  }
}
