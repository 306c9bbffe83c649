package sys.storage.raft.engine.state.format;

import java.nio.ByteBuffer;
import sys.storage.raft.engine.state.settings.ClusterSecret;

/** Reads the first fields of a snapshot's body, without reading the rest. */
public final class SnapshotBodyStart {

  /** The length of the version and the revision. The {@link ClusterSecret} follows them. */
  public static final int BYTES = Integer.BYTES + Long.BYTES;

  private SnapshotBodyStart() {}

  /** Returns the revision, given at least the first {@link #BYTES} of a body. */
  public static long revision(byte[] body) {
    return ByteBuffer.wrap(body).getLong(Integer.BYTES);
  }

  /**
   * Returns whether a body has the field for the secret, given at least its first {@link #BYTES}.
   */
  public static boolean hasSecret(byte[] body) {
    return ByteBuffer.wrap(body).getInt() >= SnapshotBody.WITH_SECRET;
  }
}
