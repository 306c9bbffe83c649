package sys.storage.raft.engine.state.command;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import sys.storage.raft.etcd.api.DeleteRangeRequest;

/**
 * The keys that a transaction's deletions cover. A lookup takes logarithmic time, because each of
 * thousands of puts may have to be checked against thousands of deletions.
 */
final class DeletedRanges {

  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** The exclusive end of each range by its start. No range contains another. */
  private final NavigableMap<ByteString, ByteString> ends = new TreeMap<>(ORDER);

  /** Adds the range of a deletion. An open-ended deletion covers no key, as in etcd's check. */
  void add(DeleteRangeRequest deletion) {
    ByteString key = deletion.getKey();
    add(key, deletion.getRangeEnd().isEmpty() ? key.concat(ZERO) : deletion.getRangeEnd());
  }

  private void add(ByteString start, ByteString end) {
    var before = ends.floorEntry(start);
    if (ORDER.compare(start, end) >= 0
        || (before != null && ORDER.compare(end, before.getValue()) <= 0)) {
      return;
    }
    var later = ends.tailMap(start).values().iterator();
    while (later.hasNext() && ORDER.compare(later.next(), end) <= 0) {
      later.remove();
    }
    ends.put(start, end);
  }

  void addAll(DeletedRanges other) {
    other.ends.forEach(this::add);
  }

  boolean covers(ByteString key) {
    var range = ends.floorEntry(key);
    return range != null && ORDER.compare(key, range.getValue()) < 0;
  }
}
