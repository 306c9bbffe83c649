package sys.storage.raft.tools.past;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Optional;
import java.util.Queue;
import sys.storage.raft.engine.admin.inspection.PastKeys;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;

/** Walks through the keys of a prefix in order, and holds one page at a time. */
final class KeyCursor {
  private final PastKeys source;
  private final Queue<KeyValue> page = new ArrayDeque<>();
  private final KeysRequest.Builder next;
  private boolean more = true;

  KeyCursor(PastKeys source, ByteString prefix) {
    this.source = source;
    this.next = KeysRequest.newBuilder().setPrefix(prefix).setRevision(source.revision());
  }

  /** Returns the next key without passing it, or empty at the end. */
  Optional<ByteString> peek() throws IOException, InterruptedException {
    while (page.isEmpty() && more) {
      KeysResponse read = source.read(next.build());
      page.addAll(read.getKeysList());
      next.setAfter(read.getResumeAfter());
      more = !read.getResumeAfter().isEmpty();
    }
    return Optional.ofNullable(page.peek()).map(KeyValue::getKey);
  }

  /** Skips ahead to a key, without reading the pages in between, and passes it if it exists. */
  Optional<KeyValue> find(ByteString key) throws IOException, InterruptedException {
    Comparator<ByteString> order = ByteString.unsignedLexicographicalComparator();
    while (!page.isEmpty() && order.compare(page.element().getKey(), key) < 0) {
      page.remove();
    }
    if (page.isEmpty() && order.compare(next.getAfter(), justBefore(key)) < 0) {
      next.setAfter(justBefore(key));
    }
    while (peek().filter(it -> order.compare(it, key) < 0).isPresent()) {
      page.remove();
    }
    return take(key);
  }

  /** Returns a smaller key, with hardly any others between the two. */
  private static ByteString justBefore(ByteString key) {
    byte[] bytes = key.toByteArray();
    int last = bytes.length - 1;
    if (bytes[last] == 0) {
      return key.substring(0, last);
    }
    bytes[last]--;
    ByteString smaller = ByteString.copyFrom(bytes);
    return bytes.length < Key.MAX_BYTES
        ? smaller.concat(ByteString.copyFrom(new byte[] {-1}))
        : smaller;
  }

  /** Passes the next key if it is the given one. */
  Optional<KeyValue> take(ByteString key) throws IOException, InterruptedException {
    return peek().equals(Optional.of(key)) ? Optional.of(page.remove()) : Optional.empty();
  }
}
