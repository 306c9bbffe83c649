package sys.storage.raft.engine.state.standby;

import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.io.Serial;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Value;

/** Thrown when etcd has data that exceeds a limit of this store. The message names the data. */
public final class DataTooLarge extends IOException {

  @Serial private static final long serialVersionUID = 1;

  private static final int NAMED_CHARACTERS = 200;

  public DataTooLarge(String message) {
    super(message);
  }

  /** Returns whether this store can hold a key and a value of these sizes. */
  public static boolean fits(int keyBytes, long valueBytes) {
    return keyBytes <= Key.MAX_BYTES && valueBytes <= Value.MAX_BYTES;
  }

  /** Returns the beginning of a key as printable text. */
  public static String name(byte[] key) {
    String whole = TextFormat.escapeBytes(key);
    return whole.length() <= NAMED_CHARACTERS ? whole : whole.substring(0, NAMED_CHARACTERS) + "…";
  }

  /** Names a key with its size and that of its value. */
  public static String describe(byte[] key, long valueBytes) {
    return "%s (key: %d bytes, value: %d bytes)".formatted(name(key), key.length, valueBytes);
  }
}
