package sys.storage.raft.engine.etcdfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;

/** All revisions of an etcd, in its numbering, and the file that it would save. */
final class ModelDatabase {

  private final NavigableMap<Long, List<Event>> revisions = new TreeMap<>();

  long revision() {
    return revisions.isEmpty() ? 1 : revisions.lastKey();
  }

  /** Begins the next revision, which must get at least one change. */
  ModelDatabase next() {
    revisions.put(revision() + 1, new ArrayList<>());
    return this;
  }

  /** Skips revisions, as {@code etcdutl snapshot restore --bump-revision} does. */
  void bumpTo(long revision) {
    revisions.put(revision, List.of(Event.getDefaultInstance()));
  }

  void put(String key, String value, long lease) {
    KeyValue before = keysAt(revision()).get(key);
    var written =
        change(key)
            .setValue(ByteString.copyFromUtf8(value))
            .setLease(lease)
            .setCreateRevision(before == null ? revision() : before.getCreateRevision())
            .setVersion(before == null ? 1 : before.getVersion() + 1);
    newestEvents().add(Event.newBuilder().setKv(written).build());
  }

  void delete(String key) {
    newestEvents()
        .add(Event.newBuilder().setType(Event.EventType.DELETE).setKv(change(key)).build());
  }

  private KeyValue.Builder change(String key) {
    return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)).setModRevision(revision());
  }

  List<Event> newestEvents() {
    return revisions.lastEntry().getValue();
  }

  List<Event> eventsFrom(long revision) {
    return revisions.tailMap(revision).values().stream().flatMap(List::stream).toList();
  }

  SortedMap<String, KeyValue> keysAt(long revision) {
    var keys = new TreeMap<String, KeyValue>();
    for (List<Event> events : revisions.headMap(revision, true).values()) {
      for (Event event : events) {
        if (event.getKv().getVersion() == 0) {
          keys.remove(event.getKv().getKey().toStringUtf8());
        } else {
          keys.put(event.getKv().getKey().toStringUtf8(), event.getKv());
        }
      }
    }
    return keys;
  }

  /** Writes the file as it is after a compaction. */
  Path save(Path directory, long compacted) throws IOException {
    Path path = Files.createTempFile(directory, "etcd", ".db");
    SortedMap<String, KeyValue> kept = keysAt(compacted);
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
      var file = new BoltWriter(channel);
      file.bucket("meta").put("finishedCompactRev".getBytes(UTF_8), name(compacted, 0));
      BoltWriter.Tree keys = file.bucket("key");
      for (Map.Entry<Long, List<Event>> revision : revisions.entrySet()) {
        int position = 0;
        for (Event event : revision.getValue()) {
          byte[] name = name(revision.getKey(), position++);
          if (revision.getKey() > compacted || kept.containsValue(event.getKv())) {
            boolean deletes = event.getType() == Event.EventType.DELETE;
            keys.put(
                deletes ? Bytes.concat(name, new byte[] {'t'}) : name, event.getKv().toByteArray());
          }
        }
      }
      file.finish();
    }
    return path;
  }

  private static byte[] name(long revision, long position) {
    return ByteBuffer.allocate(17).putLong(revision).put((byte) '_').putLong(position).array();
  }
}
