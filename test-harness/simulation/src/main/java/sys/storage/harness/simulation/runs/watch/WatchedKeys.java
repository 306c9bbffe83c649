package sys.storage.harness.simulation.runs.watch;

import com.google.protobuf.ByteString;
import sys.storage.raft.etcd.api.WatchCreateRequest;

/**
 * The range of keys that a watch covers, as in etcd's protocol. Keys must be ASCII.
 *
 * @param end the exclusive end of the range; empty to watch only the first key
 */
public record WatchedKeys(String first, String end) {

  /** All keys that begin with these characters. */
  public static WatchedKeys withPrefix(String prefix) {
    int last = prefix.length() - 1;
    return new WatchedKeys(prefix, prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
  }

  /** Whether the watch must deliver changes to this key. */
  public boolean contain(String key) {
    return end.isEmpty() ? key.equals(first) : key.compareTo(first) >= 0 && key.compareTo(end) < 0;
  }

  WatchCreateRequest.Builder request() {
    return WatchCreateRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(first))
        .setRangeEnd(ByteString.copyFromUtf8(end));
  }
}
