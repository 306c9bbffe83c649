package sys.storage.raft.engine.etcdfile;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.ImportedState;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.offheap.ByteRing;
import sys.storage.raft.engine.state.keyspace.offheap.KeyTree;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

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

  /** About what a member's index needs for a key, besides the key itself. */
  private static final int INDEXED_BYTES = 24;

  private static final int NAMED = 5;

  private final BoltFile file;
  private final ProgressListener progress;
  private final KeyTree numbers = new KeyTree();

  /** The {@link VersionLocation} of each key's newest version, indexed by the key's number. */
  private final ByteRing locations = new ByteRing();

  private final RecentChangeIndex changes;
  private long bodyBytes;
  private long memoryBytes;
  private long size;
  private long revision = EtcdRevisions.FIRST;

  /** The keys that exceed this store's size limits, each with a description for the error. */
  private final SortedMap<byte[], String> tooLarge = new TreeMap<>(Arrays::compareUnsigned);

  private LatestKeyVersionIndex(BoltFile file, long historyBytes, ProgressListener progress) {
    this.file = file;
    this.progress = progress;
    this.changes = new RecentChangeIndex(historyBytes);
  }

  /**
   * Scans all versions of all keys.
   *
   * @param historyBytes the memory that the {@link #changes} may take in a member
   * @throws IOException when the file is damaged, or a key or its value is too large for this store
   */
  static LatestKeyVersionIndex read(BoltFile file, long historyBytes, ProgressListener progress)
      throws IOException {
    var keys = new LatestKeyVersionIndex(file, historyBytes, progress);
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

  /** Returns the size of the keys in a snapshot. */
  long bodyBytes() {
    return bodyBytes;
  }

  /** Estimates the size of the keys in a member's memory. */
  long memoryBytes() {
    return memoryBytes;
  }

  /** Returns the changes that led to the newest versions. */
  RecentChangeIndex changes() {
    return changes;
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
      changes.forgetUpTo(EtcdRevisions.fromEtcd(revision));
      return; // A placeholder for revisions that etcdutl skipped when it restored a snapshot.
    }
    tooLarge.remove(found.key());
    if (!deletes) {
      check(found, entry);
    }
    index(
        found.key(),
        deletes,
        new VersionLocation(
            entry.valueAt(), entry.valueBytes(), found.valueBytes(), found.lease() != 0));
  }

  private void index(byte[] key, boolean deletes, VersionLocation location) {
    OptionalInt number = deletes ? numbers.remove(key) : numbers.get(key);
    Optional<VersionLocation> replaced =
        number.isPresent() ? Optional.of(locationOf(number.getAsInt())) : Optional.empty();
    changes.add(EtcdRevisions.fromEtcd(revision), key.length, deletes, location, replaced);
    replaced.ifPresent(it -> count(-1, key.length, it));
    if (deletes) {
      return;
    }
    count(1, key.length, location);
    if (number.isPresent()) {
      locations.overwrite((long) number.getAsInt() * VersionLocation.BYTES, location.encode());
    } else {
      numbers.put(key, Math.toIntExact(locations.end() / VersionLocation.BYTES));
      locations.append(location.encode(), VersionLocation.BYTES);
    }
  }

  private void count(int sign, int keyBytes, VersionLocation location) {
    long bytes = SnapshotBody.Writer.keyBytes(keyBytes, location.valueBytes());
    size += sign;
    bodyBytes += sign * bytes;
    // A member indexes a key a second time under its lease.
    memoryBytes +=
        sign * (bytes + INDEXED_BYTES + (location.hasLease() ? keyBytes + INDEXED_BYTES : 0));
  }

  private VersionLocation locationOf(int number) {
    return VersionLocation.decode(locations, (long) number * VersionLocation.BYTES);
  }

  private void check(MvccKeyRecord found, BoltEntry entry) throws IOException {
    if (found.modRevision() != revision
        || found.createRevision() < EtcdRevisions.FIRST
        || found.createRevision() > revision
        || found.version() < 1) {
      throw file.damaged(
          entry.valueAt(),
          "the revisions of %s contradict each other".formatted(DataTooLarge.name(found.key())));
    }
    if (!DataTooLarge.fits(found.key().length, found.valueBytes())) {
      tooLarge.put(found.key(), DataTooLarge.describe(found.key(), found.valueBytes()));
    }
  }

  private MvccKeyRecord version(BoltEntry entry) throws IOException {
    try {
      return MvccKeyRecord.read(file.value(entry));
    } catch (InvalidProtocolBufferException malformed) {
      throw file.damaged(entry.valueAt(), "a key-value record cannot be decoded");
    }
  }

  private void requireThatAllFit() throws IOException {
    if (!tooLarge.isEmpty()) {
      throw new DataTooLarge(
          "%d keys in the etcd snapshot are too large for this store, which allows %d bytes per key and %d per value: %s. Delete or shrink them in etcd"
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
    for (Cursor cursor = cursor(); cursor.hasNext(); ) {
      sink.add(cursor.next());
      progress.at("writing the keys", ++done, size);
    }
  }

  Cursor cursor() {
    return new Cursor();
  }

  /** Reads the keys from the file, in ascending order. */
  final class Cursor {
    private final Iterator<Map.Entry<byte[], Integer>> inOrder = numbers.from(new byte[0], true);

    boolean hasNext() {
      return inOrder.hasNext();
    }

    KeyValue next() throws IOException {
      Map.Entry<byte[], Integer> next = inOrder.next();
      return locationOf(next.getValue()).read(file, next.getKey());
    }
  }

  @Override
  public void close() {
    numbers.close();
    locations.close();
    changes.close();
  }
}
