package sys.storage.raft.server.clients.clientlog;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * What the log says about a request. No component may contain a value or a password.
 *
 * @param user empty if the request has no user
 * @param keys the request's first keys, at most {@link #MAX_KEYS}
 * @param result the protocol's status code
 */
public record AnsweredRequest(String user, String operation, List<Keys> keys, String result) {

  public static final int MAX_KEYS = 4;

  /** A range of keys, or one key if the end is empty. */
  public record Keys(ByteString key, ByteString end) {

    public static Keys of(byte[] key) {
      return new Keys(ByteString.copyFrom(key), ByteString.EMPTY);
    }
  }
}
