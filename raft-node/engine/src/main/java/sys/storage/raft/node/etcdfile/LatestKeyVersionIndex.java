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
import sys.storage.raft.node.snapshot.ProgressListener;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.command.Value;
import sys.storage.raft.node.state.etcd.EtcdRevisions;
import sys.storage.raft.node.state.format.ImportedState;
import sys.storage.raft.node.state.offheap.KeyTree;

/**
 * The newest version of each key in an etcd database. The file stores all versions in revision
 * order, so this class sorts the keys, off-heap. The values stay in the file until they are needed.
 */
final class LatestKeyVersionIndex implements ImportedState.Keys, AutoCloseable {

  static final String BUCKET = "key";

  /**
   * The length of a bbolt key: the revision (8), an underscore, and the sub-revision (8). A
   * tombstone has an extra {@code t} at the end.
   */
  private static final int WRITE_BYTES = 17;

  private static final int DELETION_BYTES = 18;

  /**
   * The highest revision that is accepted. It leaves room below the maximum of a long, because a
   * cluster that is created from this data skips ahead to a higher revision.
   */
  private static final long MOST_REVISION = Long.MAX_VALUE / 2;

  private static final int NAMED = 5;
  private static final int NAMED_CHARACTERS = 200;

  private final BoltFile file;
  private final ProgressListener progress;
  private final KeyTree numbers = new KeyTree();

  /** The file offset of each key's newest version, indexed by the key's number. */
  private long[] places = new long[1024];

  private int used;
  private long size;
  private long revision = EtcdRevisions.FIRST;

  /** The keys that exceed this store's size limits, each with a description for the error. */
  private final SortedMap<byte[], String> tooLarge = new TreeMap<>(Arrays::compareUnsigned);

  private LatestKeyVersionIndex(BoltFile file, ProgressListener progress) {
    this.file = file;
    this.progress = progress;
  }

  /**
   * Scans all versions of all keys.
   *
   * @throws IOException when the file is damaged, or a key or its value is too large for this store
   */
  static LatestKeyVersionIndex read(BoltFile file, ProgressListener progress) throws IOException {
    var keys = new LatestKeyVersionIndex(file, progress);
    try {
      file.forEach(BUCKET, keys::add);
      keys.requireThatAllFit();
      return keys;
    } catch (IOException | RuntimeException failure) {
      keys.close();
      throw failure;
    }
  }

  /** Returns the number of keys. */
  long size() {
    return size;
  }

  /** Returns the revision of the newest change, in etcd's numbering. */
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
    if (revision < EtcdRevisions.FIRST || revision > MOST_REVISION) {
      throw file.damaged(entry.keyAt(), "there is no revision " + revision);
    }
    MvccKeyRecord found = version(entry);
    if (found.key().length == 0) {
      return; // A placeholder for revisions that etcdutl skipped when it restored a snapshot.
    }
    tooLarge.remove(found.key());
    OptionalInt number = numbers.get(found.key());
    if (deletes) {
      size -= numbers.remove(found.key()).isPresent() ? 1 : 0;
      return;
    }
    if (found.modRevision() != revision
        || found.createRevision() < EtcdRevisions.FIRST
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

  private MvccKeyRecord version(BoltEntry entry) throws IOException {
    try {
      return MvccKeyRecord.read(file.value(entry));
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
  public void forEach(ImportedState.Sink sink) throws IOException {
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
        EtcdRevisions.fromEtcd(found.getCreateRevision()),
        EtcdRevisions.fromEtcd(found.getModRevision()),
        found.getVersion(),
        found.getLease());
  }

  @Override
  public void close() {
    numbers.close();
  }
}
