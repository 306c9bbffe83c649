package sys.storage.raft.node.past;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;
import sys.storage.raft.node.inspection.PastKeys;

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

  /** Passes the next key if it is the given one. */
  Optional<KeyValue> take(ByteString key) throws IOException, InterruptedException {
    return peek().equals(Optional.of(key)) ? Optional.of(page.remove()) : Optional.empty();
  }
}
