package sys.storage.raft.engine.admin.export;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.core.log.Entry;

/**
 * The response to {@code GET /admin/log/INDEX}: consecutive committed entries of one term.
 *
 * <p>Layout, big endian: cluster id (16), {@code complete} (1), {@code confirmed} (1), {@code
 * lastCreated} in milliseconds since 1970 (8), then each entry, preceded by its length (4).
 *
 * @param complete whether the member has no committed entries after these
 * @param confirmed whether the leader has confirmed that the member has every acknowledged write
 * @param lastCreated when the leader created the last entry; unused if there are no entries
 */
public record LogPage(
    UUID clusterId, boolean complete, boolean confirmed, Instant lastCreated, List<Entry> entries)
    implements LogAnswer {

  private static final int HEADER_BYTES = 26;

  public LogPage {
    entries = List.copyOf(entries);
  }

  public byte[] encode() {
    int size =
        HEADER_BYTES + entries.stream().mapToInt(entry -> Integer.BYTES + entry.size()).sum();
    ByteBuffer bytes =
        ByteBuffer.allocate(size)
            .putLong(clusterId.getMostSignificantBits())
            .putLong(clusterId.getLeastSignificantBits())
            .put((byte) (complete ? 1 : 0))
            .put((byte) (confirmed ? 1 : 0))
            .putLong(lastCreated.toEpochMilli());
    entries.forEach(entry -> bytes.putInt(entry.size()).put(entry.encoded()));
    return bytes.array();
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IOException when the bytes have another layout
   */
  public static LogPage decode(byte[] encoded) throws IOException {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(encoded);
      var clusterId = new UUID(bytes.getLong(), bytes.getLong());
      boolean complete = bytes.get() != 0;
      boolean confirmed = bytes.get() != 0;
      Instant lastCreated = Instant.ofEpochMilli(bytes.getLong());
      var entries = new ArrayList<Entry>();
      while (bytes.hasRemaining()) {
        int length = bytes.getInt();
        int from = bytes.position();
        bytes.position(from + length);
        entries.add(Entry.decode(Arrays.copyOfRange(encoded, from, from + length)));
      }
      return new LogPage(clusterId, complete, confirmed, lastCreated, entries);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException(
          "the response of %d bytes contains no log entries".formatted(encoded.length), e);
    }
  }
}
