package sys.storage.raft.server.etcd.gateway;

import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** The requests in the body of a {@link JsonCall}. Only the event loop reads them. */
interface JsonRequests {

  /** Returns the next request, or empty if none is available yet. */
  Optional<Message> next();

  /** Whether {@link #next} has returned the client's last request. */
  boolean hasEnded();

  /** Returns the requests of a complete body. */
  static JsonRequests of(List<Message> all) {
    Queue<Message> unread = new ArrayDeque<>(all);
    return new JsonRequests() {
      @Override
      public Optional<Message> next() {
        return Optional.ofNullable(unread.poll());
      }

      @Override
      public boolean hasEnded() {
        return unread.isEmpty();
      }
    };
  }
}
