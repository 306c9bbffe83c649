package sys.storage.raft.node.etcdfile;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sys.storage.raft.node.snapshot.Progress;
import sys.storage.raft.node.state.EtcdRange;
import sys.storage.raft.node.state.ForeignState;
import sys.storage.raft.node.state.KeyTree;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.command.Value;

/**
 * The newest version of each key of an etcd. The file has all versions in the order of their
 * revisions: the keys are sorted here, outside the heap, and the values stay in the file until they
 * are asked for.
 */
final class NewestKeys implements ForeignState.Keys, AutoCloseable {

  static final String BUCKET = "key";

  /** Revision (8), an underscore, number of the change within it (8); then a t if it deletes. */
  private static final int WRITE_BYTES = 17;

  private static final int DELETION_BYTES = 18;

  /** A new cluster leaves revisions out, for which there has to be room. */
  private static final long MOST_REVISION = Long.MAX_VALUE / 2;

  private static final int NAMED = 5;
  private static final int NAMED_CHARACTERS = 200;

  private final BoltFile file;
  private final Progress progress;
  private final KeyTree numbers = new KeyTree();

  /** Where the newest version of a key stands, by the number of the key. */
  private long[] places = new long[1024];

  private int used;
  private long size;
  private long revision = EtcdRange.FIRST_REVISION;

  /** Keys that do not fit here, each with its finding. */
  private final SortedMap<byte[], String> tooLarge = new TreeMap<>(Arrays::compareUnsigned);

  private NewestKeys(BoltFile file, Progress progress) {
    this.file = file;
    this.progress = progress;
  }

  /**
   * Looks at all versions.
   *
   * @throws IOException when the file is damaged, or a key does not fit here
   */
  static NewestKeys read(BoltFile file, Progress progress) throws IOException {
    var keys = new NewestKeys(file, progress);
    try {
      file.forEach(BUCKET, keys::add);
      keys.requireThatAllFit();
      return keys;
    } catch (IOException | RuntimeException failure) {
      keys.close();
      throw failure;
    }
  }

  /** Number of keys. */
  long size() {
    return size;
  }

  /** The newest revision of any change, as etcd counts. */
  long revision() {
    return revision;
  }

  private void add(BoltEntry entry) throws IOException {
    progress.at("reading the keys", file.pagesRead(), file.pages());
    byte[] name = file.key(entry);
    boolean deletes = name.length == DELETION_BYTES && name[WRITE_BYTES] == 't';
    if ((name.length != WRITE_BYTES && !deletes) || name[Long.BYTES] != '_') {
      throw file.damaged(entry.keyAt(), "a database key is not a valid revision");
    }
    revision = ByteBuffer.wrap(name).getLong();
    if (revision < EtcdRange.FIRST_REVISION || revision > MOST_REVISION) {
      throw file.damaged(entry.keyAt(), "there is no revision " + revision);
    }
    StoredVersion found = version(entry);
    if (found.key().length == 0) {
      return; // A revision that etcdutl has left out when it restored a snapshot.
    }
    tooLarge.remove(found.key());
    OptionalInt number = numbers.get(found.key());
    if (deletes) {
      size -= numbers.remove(found.key()).isPresent() ? 1 : 0;
      return;
    }
    if (found.modRevision() != revision
        || found.createRevision() < EtcdRange.FIRST_REVISION
        || found.createRevision() > revision
        || found.version() < 1) {
      throw file.damaged(
          entry.valueAt(),
          "the revisions of %s contradict each other".formatted(text(found.key())));
    }
    if (found.key().length > Key.MAX_BYTES || found.valueBytes() > Value.MAX_BYTES) {
      tooLarge.put(
          found.key(),
          "%s (key: %d bytes, value: %d bytes)"
              .formatted(text(found.key()), found.key().length, found.valueBytes()));
    }
    place(number.orElseGet(() -> number(found.key())), entry.at());
  }

  private StoredVersion version(BoltEntry entry) throws IOException {
    try {
      return StoredVersion.read(file.value(entry));
    } catch (InvalidProtocolBufferException malformed) {
      throw malformed(entry);
    }
  }

  private IOException malformed(BoltEntry entry) {
    return file.damaged(entry.valueAt(), "a key-value record cannot be decoded");
  }

  private int number(byte[] key) {
    numbers.put(key, used);
    size++;
    return used++;
  }

  private void place(int number, long at) {
    if (number >= places.length) {
      places = Arrays.copyOf(places, 2 * places.length);
    }
    places[number] = at;
  }

  private static String text(byte[] key) {
    String whole = TextFormat.escapeBytes(ByteString.copyFrom(key));
    return whole.length() <= NAMED_CHARACTERS ? whole : whole.substring(0, NAMED_CHARACTERS) + "…";
  }

  private void requireThatAllFit() throws IOException {
    if (!tooLarge.isEmpty()) {
      throw new IOException(
          "%d keys in the etcd snapshot are too large for this store, which allows %d bytes per key and %d per value: %s. Delete or shrink them in etcd, and save another snapshot"
              .formatted(
                  tooLarge.size(),
                  Key.MAX_BYTES,
                  Value.MAX_BYTES,
                  tooLarge.values().stream().limit(NAMED).collect(Collectors.joining("; "))
                      + (tooLarge.size() > NAMED ? "; …" : "")));
    }
  }

  @Override
  public void forEach(ForeignState.Sink sink) throws IOException {
    long done = 0;
    Iterator<Map.Entry<byte[], Integer>> inOrder = numbers.from(new byte[0], true);
    while (inOrder.hasNext()) {
      Map.Entry<byte[], Integer> next = inOrder.next();
      BoltEntry entry = file.entry(places[next.getValue()]);
      try {
        sink.add(keyValue(entry, next.getKey()));
      } catch (InvalidProtocolBufferException malformed) {
        throw malformed(entry);
      }
      progress.at("writing the keys", ++done, size);
    }
  }

  private KeyValue keyValue(BoltEntry entry, byte[] key) throws IOException {
    var found = sys.storage.raft.etcd.api.KeyValue.parseFrom(file.value(entry));
    if (!found.getKey().equals(ByteString.copyFrom(key))) {
      throw file.damaged(
          entry.valueAt(), "the key at this position changed while the file was being read");
    }
    return new KeyValue(
        Key.of(key),
        Value.of(found.getValue().toByteArray()),
        found.getCreateRevision() - EtcdRange.FIRST_REVISION,
        found.getModRevision() - EtcdRange.FIRST_REVISION,
        found.getVersion(),
        found.getLease());
  }

  @Override
  public void close() {
    numbers.close();
  }
}
