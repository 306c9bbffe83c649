package sys.storage.raft.engine.state.standby;

import com.google.common.io.ByteStreams;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.LoadPart;

/**
 * The parts of the primary's snapshot that a standby has received so far. They belong to the
 * replicated state, but are stored separately from the standby's old data, which the standby keeps
 * until the snapshot is complete. A large {@link EtcdBatch} arrives in the same way. Not
 * thread-safe.
 */
public final class PartialPrimarySnapshot implements AutoCloseable {

  private static final int PART_BYTES = 1 << 20;

  private final StandbyStorage storage;
  private Optional<Parts> parts = Optional.empty();

  public PartialPrimarySnapshot(StandbyStorage storage) {
    this.storage = storage;
  }

  /** An immutable view of the parts that had been received at one point in time. */
  public record Parts(UUID load, StandbyStorage.Spool spool, long bytes) {

    public DataInputStream open() {
      return new DataInputStream(new BufferedInputStream(spool.read(bytes), PART_BYTES));
    }
  }

  public Optional<Parts> parts() {
    return parts;
  }

  /**
   * Adds a part if it is the next one of the current attempt to load a snapshot, or the first one
   * of a new attempt. Ignores any other part.
   */
  public void add(LoadPart part) throws IOException {
    if (part.offset() == 0 && parts.filter(it -> it.load.equals(part.load())).isEmpty()) {
      begin(part.load());
    }
    if (matches(part.load(), part.offset())) {
      append(part.bytes());
    }
  }

  /** Returns the whole snapshot, or nothing if a part is missing. */
  public Optional<Parts> completed(UUID load, long bytes) {
    return parts.filter(_ -> matches(load, bytes));
  }

  private boolean matches(UUID load, long bytes) {
    return parts.filter(it -> it.load.equals(load) && it.bytes == bytes).isPresent();
  }

  private void begin(UUID load) throws IOException {
    close();
    parts = Optional.of(new Parts(load, storage.newSpool(), 0));
  }

  private void append(byte[] bytes) throws IOException {
    Parts before = parts.orElseThrow();
    before.spool.append(bytes);
    parts = Optional.of(new Parts(before.load, before.spool, before.spool.size()));
  }

  /**
   * Writes 0 if there are no parts. Otherwise writes 1, the attempt's id (16 bytes), the length (8
   * bytes) and the data.
   */
  public static void write(Optional<Parts> captured, DataOutputStream out) throws IOException {
    out.writeBoolean(captured.isPresent());
    if (captured.isPresent()) {
      out.writeLong(captured.get().load.getMostSignificantBits());
      out.writeLong(captured.get().load.getLeastSignificantBits());
      out.writeLong(captured.get().bytes);
      try (InputStream bytes = captured.get().open()) {
        ByteStreams.copy(bytes, out);
      }
    }
  }

  /** Replaces the parts with those that {@link #write} wrote. */
  public void read(DataInputStream in) throws IOException {
    close();
    if (in.readBoolean()) {
      begin(new UUID(in.readLong(), in.readLong()));
      for (long left = in.readLong(); left > 0; left -= PART_BYTES) {
        byte[] bytes = new byte[(int) Math.min(left, PART_BYTES)];
        in.readFully(bytes);
        append(bytes);
      }
    }
  }

  /** Discards the parts. The object can be used again. */
  @Override
  public void close() {
    parts.ifPresent(it -> it.spool.close());
    parts = Optional.empty();
  }
}
