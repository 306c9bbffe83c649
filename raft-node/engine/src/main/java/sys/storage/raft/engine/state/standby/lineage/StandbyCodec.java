package sys.storage.raft.engine.state.standby.lineage;

import com.google.common.io.ByteStreams;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.Copy;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.CopyEtcd;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.CopyEtcdParts;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.EnterEpoch;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.Follow;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.FormerFenced;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.HandOver;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.LoadEnd;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.LoadPart;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.Promote;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.RestartSwitch;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.SealEtcd;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.StandbyCalled;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.StandbySeen;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.TakeOver;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.TakeOverEtcd;

/**
 * The binary form of a {@link StandbyCommand}: the version byte 4, a byte for the kind, and the
 * record's fields in order. The version bytes 1 to 3 identify client commands.
 */
public final class StandbyCodec {

  private static final int VERSION = 4;

  private static final int FOLLOW = 1;
  private static final int PROMOTE = 2;
  private static final int TAKE_OVER = 3;
  private static final int HAND_OVER = 4;
  private static final int FORMER_FENCED = 5;
  private static final int STANDBY_SEEN = 6;
  private static final int COPY = 7;
  private static final int ENTER_EPOCH = 8;
  private static final int LOAD_PART = 9;
  private static final int LOAD_END = 10;
  private static final int STANDBY_CALLED = 11;
  private static final int COPY_ETCD = 12;
  private static final int COPY_ETCD_PARTS = 13;
  private static final int SEAL_ETCD = 14;
  private static final int RESTART_SWITCH = 15;
  private static final int TAKE_OVER_ETCD = 16;
  private static final int RECORD_ETCD_FINDINGS = 17;

  /**
   * The limit for a decoded length, so that a corrupt length cannot exhaust the heap. It is larger
   * than any valid entry.
   */
  private static final int MAX_BLOCK_BYTES = 16 << 20;

  /** Marks the read-only reply. No other reply starts with this byte. */
  private static final byte READ_ONLY = -1;

  private StandbyCodec() {}

  /** Whether an encoded command is a standby command. */
  public static boolean isOne(byte[] command) {
    return command.length > 1 && command[0] == VERSION;
  }

  /** Whether an entry holds a standby command. */
  public static boolean isOne(Entry entry) {
    return entry.kind() == Entry.Kind.COMMAND
        && entry.size() > Entry.HEADER_BYTES + 1
        && entry.encoded()[Entry.HEADER_BYTES] == VERSION;
  }

  /** Whether a standby command carries keys and values, and therefore needs free space. */
  public static boolean writesValues(byte[] command) {
    return command[1] == COPY || command[1] == LOAD_PART || command[1] == COPY_ETCD;
  }

  /** Whether a command's data waits on the volume, and takes no memory until a later command. */
  public static boolean isSpooled(byte[] command) {
    return isOne(command) && command[1] == LOAD_PART;
  }

  /** The reply to a client's command that reached the log after the cluster became read-only. */
  public static byte[] readOnlyReply() {
    return new byte[] {READ_ONLY};
  }

  /** See {@link #readOnlyReply}. */
  public static boolean isReadOnlyReply(byte[] reply) {
    return reply.length == 1 && reply[0] == READ_ONLY;
  }

  public static byte[] encode(StandbyCommand command) {
    var out = ByteStreams.newDataOutput();
    out.writeByte(VERSION);
    try {
      write(command, out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return out.toByteArray();
  }

  private static void write(StandbyCommand command, DataOutput out) throws IOException {
    switch (command) {
      case Follow(long roleVersion) -> {
        out.writeByte(FOLLOW);
        out.writeLong(roleVersion);
      }
      case Promote(long roleVersion) -> {
        out.writeByte(PROMOTE);
        out.writeLong(roleVersion);
      }
      case TakeOver(
              long roleVersion,
              UUID cluster,
              UUID epoch,
              long wallNanos,
              boolean hasAccess) -> {
        out.writeByte(TAKE_OVER);
        out.writeLong(roleVersion);
        Uuids.write(cluster, out);
        Uuids.write(epoch, out);
        out.writeLong(wallNanos);
        out.writeBoolean(hasAccess);
      }
      case HandOver(UUID successor, UUID origin, long number) -> {
        out.writeByte(HAND_OVER);
        Uuids.write(successor, out);
        Uuids.write(origin, out);
        out.writeLong(number);
      }
      case FormerFenced(UUID epoch) -> {
        out.writeByte(FORMER_FENCED);
        Uuids.write(epoch, out);
      }
      case StandbySeen(UUID firstEpoch) -> {
        out.writeByte(STANDBY_SEEN);
        Uuids.write(firstEpoch, out);
      }
      case StandbyCalled(UUID standby) -> {
        out.writeByte(STANDBY_CALLED);
        Uuids.write(standby, out);
      }
      case Copy(UUID epoch, long currentAtMillis, List<Entry> entries) -> {
        out.writeByte(COPY);
        Uuids.write(epoch, out);
        out.writeLong(currentAtMillis);
        writeEntries(entries, out);
      }
      case EnterEpoch(EpochHistory epochs) -> {
        out.writeByte(ENTER_EPOCH);
        epochs.writeTo(out);
      }
      case LoadPart(UUID load, long offset, byte[] bytes) -> {
        out.writeByte(LOAD_PART);
        Uuids.write(load, out);
        out.writeLong(offset);
        writeBlock(bytes, out);
      }
      case LoadEnd(UUID load, long bytes, long index, long logTimeMillis) -> {
        out.writeByte(LOAD_END);
        Uuids.write(load, out);
        out.writeLong(bytes);
        out.writeLong(index);
        out.writeLong(logTimeMillis);
      }
      case RestartSwitch(long roleVersion) -> {
        out.writeByte(RESTART_SWITCH);
        out.writeLong(roleVersion);
      }
      case StandbyCommand.RecordEtcdFindings(long version, EtcdFindings findings) -> {
        out.writeByte(RECORD_ETCD_FINDINGS);
        out.writeLong(version);
        findings.writeTo(out);
      }
      case StandbyCommand.OfEtcd ofEtcd -> writeOfEtcd(ofEtcd, out);
    }
  }

  private static void writeOfEtcd(StandbyCommand.OfEtcd command, DataOutput out)
      throws IOException {
    switch (command) {
      case CopyEtcd(long version, long currentAtMillis, byte[] batch) -> {
        out.writeByte(COPY_ETCD);
        out.writeLong(version);
        out.writeLong(currentAtMillis);
        writeBlock(batch, out);
      }
      case CopyEtcdParts(long version, long currentAtMillis, UUID load, long bytes) -> {
        out.writeByte(COPY_ETCD_PARTS);
        out.writeLong(version);
        out.writeLong(currentAtMillis);
        Uuids.write(load, out);
        out.writeLong(bytes);
      }
      case SealEtcd(long roleVersion, long version, List<String> memberUrls) -> {
        out.writeByte(SEAL_ETCD);
        out.writeLong(roleVersion);
        out.writeLong(version);
        TextLists.write(memberUrls, out);
      }
      case TakeOverEtcd(long version, UUID epoch) -> {
        out.writeByte(TAKE_OVER_ETCD);
        out.writeLong(version);
        Uuids.write(epoch, out);
      }
    }
  }

  /**
   * Reads the command of an entry for which {@link #isOne(Entry)} is true.
   *
   * @throws IOException if the bytes are not a valid standby command
   */
  public static StandbyCommand decode(Entry entry) throws IOException {
    int from = Entry.HEADER_BYTES + 1;
    var in =
        new DataInputStream(new ByteArrayInputStream(entry.encoded(), from, entry.size() - from));
    int kind = in.readUnsignedByte();
    return switch (kind) {
      case FOLLOW -> new Follow(in.readLong());
      case PROMOTE -> new Promote(in.readLong());
      case TAKE_OVER ->
          new TakeOver(
              in.readLong(), Uuids.read(in), Uuids.read(in), in.readLong(), in.readBoolean());
      case HAND_OVER -> new HandOver(Uuids.read(in), Uuids.read(in), in.readLong());
      case FORMER_FENCED -> new FormerFenced(Uuids.read(in));
      case STANDBY_SEEN -> new StandbySeen(Uuids.read(in));
      case STANDBY_CALLED -> new StandbyCalled(Uuids.read(in));
      case COPY -> new Copy(Uuids.read(in), in.readLong(), readEntries(in));
      case ENTER_EPOCH -> new EnterEpoch(EpochHistory.readFrom(in));
      case LOAD_PART -> new LoadPart(Uuids.read(in), in.readLong(), readBlock(in));
      case LOAD_END -> new LoadEnd(Uuids.read(in), in.readLong(), in.readLong(), in.readLong());
      case COPY_ETCD -> new CopyEtcd(in.readLong(), in.readLong(), readBlock(in));
      case COPY_ETCD_PARTS ->
          new CopyEtcdParts(in.readLong(), in.readLong(), Uuids.read(in), in.readLong());
      case SEAL_ETCD -> new SealEtcd(in.readLong(), in.readLong(), TextLists.read(in));
      case RESTART_SWITCH -> new RestartSwitch(in.readLong());
      case TAKE_OVER_ETCD -> new TakeOverEtcd(in.readLong(), Uuids.read(in));
      case RECORD_ETCD_FINDINGS ->
          new StandbyCommand.RecordEtcdFindings(in.readLong(), EtcdFindings.readFrom(in));
      default -> throw new IOException("unknown standby command " + kind);
    };
  }

  /** Writes the number of entries (4 bytes), then each entry prefixed with its length (4 bytes). */
  public static void writeEntries(List<Entry> entries, DataOutput out) throws IOException {
    out.writeInt(entries.size());
    for (Entry entry : entries) {
      writeBlock(entry.encoded(), out);
    }
  }

  /** Reads what {@link #writeEntries} wrote. */
  public static List<Entry> readEntries(DataInput in) throws IOException {
    var entries = new ArrayList<Entry>();
    for (int left = in.readInt(); left > 0; left--) {
      try {
        entries.add(Entry.decode(readBlock(in)));
      } catch (IllegalArgumentException malformed) {
        throw new IOException(malformed.getMessage(), malformed);
      }
    }
    return entries;
  }

  private static void writeBlock(byte[] bytes, DataOutput out) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static byte[] readBlock(DataInput in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MAX_BLOCK_BYTES) {
      throw new IOException("a length of %d is outside 0..%d".formatted(length, MAX_BLOCK_BYTES));
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
