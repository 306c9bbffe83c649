package sys.storage.raft.engine.state.settings;

import com.google.protobuf.ByteString;
import java.io.DataInput;
import java.io.IOException;
import java.security.SecureRandom;

/**
 * The secret part of the key that signs tokens (rule 33 in docs/internals/protocol.md). All members
 * of one cluster have it. Backups, archived logs and standbys do not, and it is not part of the
 * state's hash. The ability to read a backup therefore gives no access to the running cluster.
 *
 * @param bytes {@link #BYTES} bytes, which are all 0 while the cluster has no secret
 */
public record ClusterSecret(ByteString bytes) {

  public static final int BYTES = 32;

  public static final ClusterSecret NONE = new ClusterSecret(ByteString.copyFrom(new byte[BYTES]));

  /** Creates a new secret. */
  public static ClusterSecret random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return new ClusterSecret(ByteString.copyFrom(bytes));
  }

  public static ClusterSecret readFrom(DataInput in) throws IOException {
    byte[] bytes = new byte[BYTES];
    in.readFully(bytes);
    return new ClusterSecret(ByteString.copyFrom(bytes));
  }

  public boolean exists() {
    return !equals(NONE);
  }

  /**
   * The bytes to put before the rest of the key. Without a secret, earlier releases accept the
   * tokens.
   */
  public ByteString keyPrefix() {
    return exists() ? bytes : ByteString.EMPTY;
  }

  /** Omits the bytes. */
  @Override
  public String toString() {
    return exists() ? "a secret" : "no secret";
  }
}
