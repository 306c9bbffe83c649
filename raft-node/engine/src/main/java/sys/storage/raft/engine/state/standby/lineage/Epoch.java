package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.UUID;

/**
 * A period during which all writes go into the log of one cluster. That cluster is called the
 * epoch's owner.
 *
 * @param number increases with each promotion
 * @param id distinguishes the epochs of two standbys that were promoted independently
 * @param lossless whether the epoch continues from the exact end of the previous one
 * @param revisionBefore the last revision that the epoch took over from the previous one
 * @param startIndex the index in the owner's log of the entry that started the epoch
 * @param roleVersion the owner's {@link ClusterRoleState#version} at that entry
 * @param startClockMillis the time at that entry on the session clock, which is the clock that is
 *     used to expire client sessions
 * @param clockOffsetMillis added to the owner's log time, so that the session clock continues from
 *     the previous epoch
 */
public record Epoch(
    long number,
    UUID id,
    boolean lossless,
    long revisionBefore,
    long startIndex,
    long roleVersion,
    long startClockMillis,
    long clockOffsetMillis) {

  void writeTo(DataOutput out) throws IOException {
    out.writeLong(number);
    Uuids.write(id, out);
    out.writeBoolean(lossless);
    out.writeLong(revisionBefore);
    out.writeLong(startIndex);
    out.writeLong(roleVersion);
    out.writeLong(startClockMillis);
    out.writeLong(clockOffsetMillis);
  }

  static Epoch readFrom(DataInput in) throws IOException {
    return new Epoch(
        in.readLong(),
        Uuids.read(in),
        in.readBoolean(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong());
  }
}
