package sys.storage.raft.node.state.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * How far a standby has copied the log of the epoch's owner.
 *
 * @param index the last copied entry, or {@link #UNKNOWN}
 * @param owner the owner's standing at that entry
 * @param clockMillis the session clock at that entry
 * @param currentAtMillis the standby has every write from before this time, in milliseconds since
 *     1970; 0 if no such time is known
 */
public record ReplicationPosition(
    long index, ClusterRoleState owner, long clockMillis, long currentAtMillis) {

  /** The index of a cluster that can continue only from a snapshot. */
  public static final long UNKNOWN = -1;

  void writeTo(DataOutput out) throws IOException {
    out.writeLong(index);
    owner.writeTo(out);
    out.writeLong(clockMillis);
    out.writeLong(currentAtMillis);
  }

  static ReplicationPosition readFrom(DataInput in) throws IOException {
    return new ReplicationPosition(
        in.readLong(), ClusterRoleState.readFrom(in), in.readLong(), in.readLong());
  }
}
