package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.RangeRequest;

/**
 * What a watch of all keys has seen since the store was empty. Each event came exactly once if the
 * revisions and each key's versions have no gap, and the events add up to what clients have read.
 * Thread-safe.
 */
final class EventLog {
  private record Reading(String prefix, List<KeyValue> keys) {}

  private final NavigableMap<Long, List<Event>> revisions = new TreeMap<>(Map.of(1L, List.of()));
  private final Map<Long, List<Reading>> readings = new HashMap<>();

  /** Selects the keys below a prefix, which may be empty. */
  static RangeRequest range(String prefix) {
    return RangeRequest.newBuilder()
        .setKey(bytes(prefix + "\0"))
        .setRangeEnd(bytes(prefix + "~"))
        .build();
  }

  synchronized long revision() {
    return revisions.lastKey();
  }

  /** Adds the events of one response, which must consist of the next whole revisions. */
  synchronized void add(List<Event> response) {
    long current = 0;
    for (Event event : response) {
      if (event.getKv().getModRevision() != current) {
        current = event.getKv().getModRevision();
        assertThat(current).as("the watch's next revision").isEqualTo(revision() + 1);
      }
      revisions.computeIfAbsent(current, _ -> new ArrayList<>()).add(event);
    }
  }

  /** Records what a client found below a prefix. */
  synchronized void expect(String prefix, long revision, List<KeyValue> keys) {
    readings.computeIfAbsent(revision, _ -> new ArrayList<>()).add(new Reading(prefix, keys));
  }

  synchronized List<Event> after(long revision) {
    return revisions.tailMap(revision, false).values().stream().flatMap(List::stream).toList();
  }

  /** Replays the events. Call it when the watch has caught up. */
  synchronized void verify() {
    assertThat(readings.keySet()).as("the revisions of responses").isSubsetOf(revisions.keySet());
    var state = new TreeMap<String, KeyValue>();
    revisions.forEach((revision, events) -> {
      events.forEach(event -> apply(event, state));
      for (Reading reading : readings.getOrDefault(revision, List.of())) {
        String prefix = reading.prefix();
        requireSame(
            "a read of '%s' at revision %d".formatted(prefix, revision),
            reading.keys(),
            List.copyOf(state.subMap(prefix, prefix + "~").values()));
      }
    });
  }

  /** Names only the first difference, because the lists are long. */
  static <T extends MessageOrBuilder> void requireSame(String what, List<T> found, List<T> seen) {
    for (int i = 0; i < Math.max(found.size(), seen.size()); i++) {
      if (i >= found.size() || i >= seen.size() || !found.get(i).equals(seen.get(i))) {
        throw new AssertionError(
            "%s has {%s} where the watch saw {%s}".formatted(what, text(found, i), text(seen, i)));
      }
    }
  }

  private static String text(List<? extends MessageOrBuilder> list, int index) {
    return index < list.size()
        ? TextFormat.printer().emittingSingleLine(true).printToString(list.get(index)).strip()
        : "";
  }

  private static void apply(Event event, Map<String, KeyValue> state) {
    KeyValue now = event.getKv();
    String key = now.getKey().toStringUtf8();
    boolean deletes = event.getType() == Event.EventType.DELETE;
    KeyValue before = deletes ? state.remove(key) : state.put(key, now);
    long version = before == null ? 1 : before.getVersion() + 1;
    long created = before == null ? now.getModRevision() : before.getCreateRevision();
    boolean follows =
        deletes
            ? before != null
            : (now.getVersion() == version && now.getCreateRevision() == created);
    assertThat(follows).withFailMessage("the event%n%scannot follow%n%s", event, before).isTrue();
  }
}
