package sys.storage.raft.server.etcd.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.server.clients.clientlog.AnsweredRequest;
import sys.storage.raft.server.clients.clientlog.AnsweredRequest.Keys;

/** Finds the keys in a request of any type, for the log. */
final class RequestKeys {

  private RequestKeys() {}

  /** Returns the first distinct keys and ranges. The name of a lock or election counts as a key. */
  static List<Keys> of(Message request) {
    Set<Keys> found = new LinkedHashSet<>();
    collect(request, found);
    return List.copyOf(found);
  }

  private static void collect(Object part, Set<Keys> found) {
    if (found.size() == AnsweredRequest.MAX_KEYS) {
      return;
    }
    if (part instanceof List<?> elements) {
      elements.forEach(element -> collect(element, found));
    } else if (part instanceof Message message) {
      bytes(message, "key")
          .or(() -> bytes(message, "name"))
          .map(key -> new Keys(key, bytes(message, "range_end").orElse(ByteString.EMPTY)))
          .ifPresent(found::add);
      message.getAllFields().values().forEach(field -> collect(field, found));
    }
  }

  private static Optional<ByteString> bytes(Message message, String name) {
    FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
    return field != null && message.getField(field) instanceof ByteString bytes
        ? Optional.of(bytes)
        : Optional.empty();
  }
}
