package sys.storage.raft.engine.state.standby;

import com.google.protobuf.ByteString;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.etcd.api.Event;

/**
 * Collects revisions of etcd and changes of its leases, which one log entry then makes visible.
 * {@link EtcdBatchReader} executes them. Not thread-safe.
 *
 * <p>Each item starts with its kind (1 byte). A grant has the lease and its TTL, and a revocation
 * the lease (8 each). A revision has its number in etcd's numbering (8), the number of its events
 * (4), and each event as its length (4) and etcd's message.
 */
public final class EtcdBatch {

  static final int GRANT = 1;
  static final int REVOKE = 2;
  static final int REVISION = 3;

  /** A log entry has room for the largest value, so it has room for a part of this size. */
  private static final int PART_BYTES = Value.MAX_BYTES;

  private final ByteString.Output bytes = ByteString.newOutput();
  private final DataOutputStream out = new DataOutputStream(bytes);

  /** Adds a lease, or changes its TTL. */
  public void grant(long lease, long seconds) throws IOException {
    out.writeByte(GRANT);
    out.writeLong(lease);
    out.writeLong(seconds);
  }

  /** Removes a lease. Its keys stay until a revision of etcd deletes them. */
  public void revoke(long lease) throws IOException {
    out.writeByte(REVOKE);
    out.writeLong(lease);
  }

  /**
   * Adds all events of a revision. A put may name a lease that etcd no longer has.
   *
   * @param number in etcd's numbering
   * @throws DataTooLarge if this store cannot hold a key or a value; the batch is then unchanged
   */
  public void revision(long number, List<Event> events) throws IOException {
    for (Event event : events) {
      check(number, event.getKv().getKey(), event.getKv().getValue().size());
    }
    out.writeByte(REVISION);
    out.writeLong(number);
    out.writeInt(events.size());
    for (Event event : events) {
      out.writeInt(event.getSerializedSize());
      event.writeTo(out);
    }
  }

  private static void check(long revision, ByteString key, int valueBytes) throws IOException {
    if (key.isEmpty()) {
      throw new IOException("etcd sent an event without a key at revision " + revision);
    }
    if (!DataTooLarge.fits(key.size(), valueBytes)) {
      throw new DataTooLarge(
          "etcd's revision %d has a key that is too large for this store, which allows %d bytes per key and %d per value: %s. Delete or shrink it in etcd"
              .formatted(
                  revision,
                  Key.MAX_BYTES,
                  Value.MAX_BYTES,
                  DataTooLarge.describe(key.toByteArray(), valueBytes)));
    }
  }

  public boolean isEmpty() {
    return bytes.size() == 0;
  }

  /**
   * Returns the commands to propose, in order. Only the last one changes the data.
   *
   * @param version see {@link StandbyCommand.OfEtcd#version}
   * @param currentAtMillis the copy will have every write from before this time; 0 if unknown
   * @param load a new id
   */
  public List<StandbyCommand> commands(long version, long currentAtMillis, UUID load) {
    ByteString whole = bytes.toByteString();
    if (whole.size() <= PART_BYTES) {
      return List.of(new StandbyCommand.CopyEtcd(version, currentAtMillis, whole.toByteArray()));
    }
    var commands = new ArrayList<StandbyCommand>();
    for (int offset = 0; offset < whole.size(); offset += PART_BYTES) {
      ByteString part = whole.substring(offset, Math.min(whole.size(), offset + PART_BYTES));
      commands.add(new StandbyCommand.LoadPart(load, offset, part.toByteArray()));
    }
    commands.add(new StandbyCommand.CopyEtcdParts(version, currentAtMillis, load, whole.size()));
    return commands;
  }
}
