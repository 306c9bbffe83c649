package sys.storage.raft.engine.standby;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;

/**
 * The primary's response to a standby's request for log entries.
 *
 * @param confirmed whether the responding member has every write that was acknowledged before the
 *     call
 * @param hash the hash of that member's state, with the last index that the member has executed
 * @param entries consecutive committed entries, starting at the requested index
 */
public record PrimaryLogPage(
    Kind kind,
    EpochHistory epochs,
    boolean confirmed,
    int featureLevel,
    long revision,
    StateHash hash,
    List<Entry> entries) {

  private static final int FORMAT = 0x52535031;

  public PrimaryLogPage {
    entries = List.copyOf(entries);
  }

  /**
   * Whether the standby can continue replicating. The order of the constants is part of the format.
   */
  public enum Kind {
    /**
     * The entries follow the last one that the standby has. There are none if the standby has them
     * all.
     */
    ENTRIES,
    /** The entries that the standby needs are compacted, or the log is of another epoch. */
    NO_ENTRIES,
    /** The responding cluster is itself a standby. */
    NO_SOURCE
  }

  /** Writes a format number (4), and the fields in order. */
  @SuppressWarnings("EnumOrdinal") // The order of the kinds is part of the format.
  public void writeTo(DataOutput out) throws IOException {
    out.writeInt(FORMAT);
    out.writeByte(kind.ordinal());
    epochs.writeTo(out);
    out.writeBoolean(confirmed);
    out.writeByte(featureLevel);
    out.writeLong(revision);
    out.writeLong(hash.hash());
    out.writeLong(hash.appliedIndex());
    StandbyCodec.writeEntries(entries, out);
  }

  @SuppressWarnings("EnumOrdinal")
  public // The order of the kinds is part of the format.
  static PrimaryLogPage readFrom(DataInput in) throws IOException {
    int format = in.readInt();
    int kind = in.readUnsignedByte();
    if (format != FORMAT || kind >= Kind.values().length) {
      throw new IOException("the response does not come from a member of a RaftCluster");
    }
    return new PrimaryLogPage(
        Kind.values()[kind],
        EpochHistory.readFrom(in),
        in.readBoolean(),
        in.readUnsignedByte(),
        in.readLong(),
        new StateHash(in.readLong(), in.readLong()),
        StandbyCodec.readEntries(in));
  }
}
