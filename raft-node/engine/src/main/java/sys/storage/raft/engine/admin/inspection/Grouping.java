package sys.storage.raft.engine.admin.inspection;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.read.RangeSource;

/**
 * Assigns each key to a row of the usage report. A row is a directory one level below the prefix,
 * or a single key. Directories end with a slash or a colon. Kubernetes' keys are grouped by their
 * resource type.
 *
 * @param shared a directory that holds all present keys, and would make a report of one row
 */
record Grouping(ByteString prefix, ByteString shared) {
  private static final Set<ByteString> KUBERNETES_ROOTS =
      Stream.of("registry", "kubernetes.io", "openshift.io")
          .map(ByteString::copyFromUtf8)
          .collect(Collectors.toUnmodifiableSet());

  /** A directory with all keys below it, or one key. */
  record Group(ByteString name, boolean directory) {}

  static Grouping below(ByteString prefix, RangeSource keys) throws EtcdFailure {
    KeyRange range = Pages.range(prefix);
    Keyspace.Slice slice = keys.read(range, Optional.empty(), 1, Values.UNNEEDED);
    while (slice.items().isEmpty() && slice.resumeAfter().isPresent()) {
      slice = keys.read(range, slice.resumeAfter(), 1, Values.UNNEEDED);
    }
    var grouping = new Grouping(prefix, prefix);
    long all = keys.count(range);
    while (!slice.items().isEmpty()) {
      ByteString first = Pages.bytes(slice.items().getFirst().key());
      var deeper = new Grouping(prefix, grouping.of(first).name());
      if (!deeper.of(first).directory() || keys.count(Pages.range(deeper.shared())) < all) {
        break;
      }
      grouping = deeper;
    }
    return grouping;
  }

  /** Returns the group of a key that begins with the prefix. */
  Group of(ByteString key) {

    int start = 0;
    boolean dotted = false;
    boolean belowRoot = false;
    for (int at = 0; at < key.size(); at++) {
      byte next = key.byteAt(at);
      dotted |= next == '.';
      if (next == '/' || next == ':') {
        boolean root = KUBERNETES_ROOTS.contains(key.substring(start, at));
        boolean apiGroup = belowRoot && dotted;
        ByteString directory = key.substring(0, at + 1);
        if (at > start && !root && !apiGroup && !shared.startsWith(directory)) {
          return new Group(directory, true);
        }
        start = at + 1;
        dotted = false;
        belowRoot = root;
      }
    }
    return new Group(key, false);
  }
}
