package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * How far a standby has copied the log of the epoch's owner.
 *
 * @param index the last copied entry, or {@link #UNKNOWN}. An etcd shows no entries, so its
 *     revisions count instead
 * @param owner the owner's role state at that entry
 * @param clockMillis the time at that entry on the clock that is used to expire client sessions
 * @param currentAtMillis the standby has every write from before this time, in milliseconds since
 *     1970; 0 if no such time is known
 */
public record ReplicationPosition(
    long index, ClusterRoleState owner, long clockMillis, long currentAtMillis) {

  /**
   * The value of {@link #index} when the standby must load a snapshot before it can copy entries.
   */
  public static final long UNKNOWN = -1;

  /** The value of {@link #index} after an event of etcd has contradicted the copied data. */
  public static final long CONTRADICTED = -2;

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
