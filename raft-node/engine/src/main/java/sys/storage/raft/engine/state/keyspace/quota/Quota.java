package sys.storage.raft.engine.state.keyspace.quota;

import com.google.protobuf.ByteString;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyText;

/**
 * The limits of one prefix. A limit of 0 means none.
 *
 * @param user the declared user that the quota belongs to; empty if an administrator has set it
 * @param owner who has declared that user. It is repeated here, because root can delete the user
 */
public record Quota(Key prefix, long maxKeys, long maxBytes, String user, String owner) {
  /** A refusal quotes the prefix, and a client's session stores the refusal. */
  public static final int MAX_PREFIX_BYTES = 512;

  private static final int BYTES_PER_SLACK_BYTE = 20;
  private static final int MIN_SLACK_BYTES = 4096;

  /** Returns whether the prefix may grow. A count that does not rise may stay above its limit. */
  public boolean admits(Amount used, Amount growth, boolean createsKey) {
    long slack = createsKey ? 0 : slackBytes();
    return fits(used.keys(), growth.keys(), maxKeys)
        && fits(used.bytes() - slack, growth.bytes(), maxBytes);
  }

  private static boolean fits(long used, long growth, long limit) {
    return limit == 0 || !rises(growth) || used + growth <= limit;
  }

  private static boolean rises(long growth) {
    return growth > 0;
  }

  /** Kubernetes enlarges an object that has a finalizer in order to delete it. */
  private long slackBytes() {
    return Math.max(MIN_SLACK_BYTES, maxBytes / BYTES_PER_SLACK_BYTE);
  }

  public String prefixText() {
    return KeyText.of(ByteString.copyFrom(prefix.bytes()));
  }

  public void writeTo(DataOutput out) throws IOException {
    out.writeShort(prefix.bytes().length);
    out.write(prefix.bytes());
    out.writeLong(maxKeys);
    out.writeLong(maxBytes);
    out.writeUTF(user);
    out.writeUTF(owner);
  }

  public static Quota readFrom(DataInput in) throws IOException {
    byte[] prefix = new byte[in.readUnsignedShort()];
    in.readFully(prefix);
    return new Quota(Key.of(prefix), in.readLong(), in.readLong(), in.readUTF(), in.readUTF());
  }
}
