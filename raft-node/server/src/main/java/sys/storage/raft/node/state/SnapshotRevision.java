package sys.storage.raft.node.state;

import java.nio.ByteBuffer;

/** Finds the revision of a snapshot without reading the rest of it. */
public final class SnapshotRevision {

  /** The number of leading bytes of a body that {@link #of} needs. */
  public static final int BYTES = Integer.BYTES + Long.BYTES;

  private SnapshotRevision() {}

  /**
   * Returns the revision of a snapshot.
   *
   * @param body at least the first {@link #BYTES}, as {@link SnapshotBody} writes them
   */
  public static long of(byte[] body) {
    return ByteBuffer.wrap(body).getLong(Integer.BYTES);
  }
}
