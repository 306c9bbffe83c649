package sys.storage.raft.engine.standby.etcd;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** The first differences of one kind between the cluster and an etcd, as lines for a person. */
final class Differences {
  private static final int MOST = 10;
  private static final int MOST_SHOWN_BYTES = 200;

  private final List<String> lines = new ArrayList<>();

  void add(String line) {
    if (!isFull()) {
      lines.add(line);
    }
  }

  boolean isFull() {
    return lines.size() == MOST;
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  static String onlyIn(boolean etcd) {
    return etcd ? "is only in etcd" : "is only in the cluster";
  }

  static String unequal(String what, Object ours, Object theirs) {
    return "has %s %s in the cluster, but %s in etcd".formatted(what, ours, theirs);
  }

  static String quoted(String name) {
    return quoted(ByteString.copyFromUtf8(name));
  }

  /** Leaves only printable ASCII, so that a key can neither steer a terminal nor forge a line. */
  static String quoted(ByteString key) {
    var text = new StringBuilder("\"");
    for (int i = 0; i < Math.min(key.size(), MOST_SHOWN_BYTES); i++) {
      int unit = Byte.toUnsignedInt(key.byteAt(i));
      if (unit == '"' || unit == '\\') {
        text.append('\\').append((char) unit);
      } else if (unit >= ' ' && unit <= '~') {
        text.append((char) unit);
      } else {
        text.append("\\x%02x".formatted(unit));
      }
    }
    return text + (key.size() > MOST_SHOWN_BYTES ? "\"... (" + key.size() + " bytes)" : "\"");
  }

  /** Writes the ID of a lease as etcdctl does. */
  static String lease(long id) {
    return id == 0 ? "none" : "%016x".formatted(id);
  }
}
