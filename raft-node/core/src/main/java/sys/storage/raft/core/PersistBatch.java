package sys.storage.raft.core;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * The writes of one turn. Batches are written in the order of {@code number}. Within a batch, the
 * order is: {@code snapshotChunk}; {@code staticPeers} and {@code promisedNanos}; {@code
 * truncateFrom}; {@code entries}, {@code hardState} and {@code removed} as one record; {@code
 * compactTo}.
 *
 * @param number 1, 2, 3 …; confirmed by {@link Event.Persisted}
 * @param truncateFrom entries from this index on are removed first
 * @param entries consecutive, to be appended
 * @param compactTo entries up to this index are no longer needed: a hint to delete whole segments
 * @param removed index of a committed configuration that excludes this node, which must never vote
 *     again
 * @param staticPeers replaces the list of voters that was imposed before; only in an unsafe mode
 * @param promisedNanos replaces {@link Restored#promisedNanos}, once no leader can rely on a longer
 *     timeout
 */
public record PersistBatch(
    long number,
    Optional<SnapshotChunkWrite> snapshotChunk,
    OptionalLong truncateFrom,
    List<Entry> entries,
    Optional<HardState> hardState,
    OptionalLong compactTo,
    OptionalLong removed,
    Optional<StaticPeers> staticPeers,
    OptionalLong promisedNanos) {

  public PersistBatch {
    entries = List.copyOf(entries);
  }

  /**
   * A piece of a received snapshot.
   *
   * @param offset where it goes; 0 starts a new file
   * @param last the file is complete: check it, make it durable, rename it into place
   * @param resetLog with {@code last}: the log is replaced by the snapshot and goes on at {@code
   *     snapshot.index + 1}; otherwise the log holds the snapshot's last entry and keeps what
   *     follows it
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  public record SnapshotChunkWrite(
      SnapshotMetadata snapshot, long offset, byte[] data, boolean last, boolean resetLog) {

    /** Merges the consecutive chunks of a turn into one write. */
    static Optional<SnapshotChunkWrite> merge(List<SnapshotChunkWrite> chunks) {
      if (chunks.size() <= 1) {
        return chunks.isEmpty() ? Optional.empty() : Optional.of(chunks.getFirst());
      }
      var data = new ByteArrayOutputStream();
      chunks.forEach(chunk -> data.writeBytes(chunk.data()));
      SnapshotChunkWrite first = chunks.getFirst();
      SnapshotChunkWrite last = chunks.getLast();
      return Optional.of(
          new SnapshotChunkWrite(
              last.snapshot(), first.offset(), data.toByteArray(), last.last(), last.resetLog()));
    }

    /** The checksum that travels with a chunk. */
    static int crc32c(byte[] data) {
      var crc = new CRC32C();
      crc.update(data);
      return (int) crc.getValue();
    }
  }
}
