package sys.storage.raft.engine.etcdfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/**
 * Turns the history and the keys of a snapshot into etcd's records, in the order of the writes.
 *
 * <p>A {@link HistoryRecord} has the place of a put within its revision, but the written version
 * comes later: with the key's next change, or among the keys. A first sort, by revision and key,
 * brings each put next to its version. A second sort restores the order of the writes. The values
 * wait in the scratch file meanwhile. The fields and records are in etcd's numbering.
 *
 * <p>etcd can lose a key that one revision both deletes and writes, when it compacts at that
 * revision and restarts. The history therefore begins after the last revision that changes a key
 * twice.
 */
final class KeyBucketWriter {

  private static final byte PUT = 0;
  private static final byte VERSION = 1;
  private static final byte TOMBSTONE = 2;
  private static final long LIVE = Long.MAX_VALUE;

  private final ScratchFile scratch;
  private final ExternalSort byKey;
  private final ExternalSort byWrite;
  private final long lastChanged;
  private long firstChanged;
  private long sequence;
  private long newestItem = EtcdRevisions.FIRST;

  /**
   * The unit of both sorts. Its encoding sorts by revision and sequence.
   *
   * @param sequence the order of arrival
   * @param position the position of etcd's record in the scratch file
   * @param until only a history that has this revision needs the record
   */
  private record Item(
      long revision, long sequence, byte kind, long position, int length, long until) {
    private static final int BYTES = 4 * Long.BYTES + 1 + Integer.BYTES;

    private byte[] encode() {
      ByteBuffer out = ByteBuffer.allocate(BYTES);
      out.putLong(revision)
          .putLong(sequence)
          .put(kind)
          .putLong(position)
          .putInt(length)
          .putLong(until);
      return out.array();
    }

    private byte[] encodeAfter(Key key) {
      byte[] name = key.bytes();
      return Bytes.concat(
          Longs.toByteArray(revision), Ints.toByteArray(name.length), name, encode());
    }

    private static Item atEndOf(byte[] encoded) {
      ByteBuffer in = ByteBuffer.wrap(encoded, encoded.length - BYTES, BYTES);
      return new Item(
          in.getLong(), in.getLong(), in.get(), in.getLong(), in.getInt(), in.getLong());
    }
  }

  /** Takes the first and the last revision of the history, in the snapshot's own numbering. */
  KeyBucketWriter(ScratchFile scratch, long first, long last) {
    this.scratch = scratch;
    this.byKey = new ExternalSort(scratch);
    this.byWrite = new ExternalSort(scratch);
    // A history that begins with the first write is complete from the empty store on.
    this.firstChanged = first <= 1 ? EtcdRevisions.FIRST : EtcdRevisions.toEtcd(first);
    this.lastChanged = EtcdRevisions.toEtcd(last);
  }

  /** Returns the first revision from which etcd will let a watch start. */
  long firstChanged() {
    return firstChanged;
  }

  /**
   * Returns the revision at which etcd will start. etcd always lets a watch start at its newest
   * revision. If the snapshot lacks the changes of that one, such a watch would miss deletions, so
   * an empty revision is added.
   */
  long revision() {
    return Math.max(lastChanged, firstChanged);
  }

  void add(HistoryRecord change) throws IOException {
    long etcdRevision = EtcdRevisions.toEtcd(change.revision());
    if (change.before().isPresent()) {
      add(change.before().get(), etcdRevision);
    }
    Item item =
        change.deletion()
            ? tombstone(etcdRevision, ByteString.copyFrom(change.key().bytes()))
            : store(etcdRevision, PUT, new byte[0], etcdRevision);
    byKey.add(item.encodeAfter(change.key()));
  }

  void add(KeyValue live) throws IOException {
    add(live, LIVE);
  }

  private void add(KeyValue version, long replacedAt) throws IOException {
    var record = EtcdRangeReader.message(version);
    Item item = store(record.getModRevision(), VERSION, record.toByteArray(), replacedAt);
    if (item.revision < firstChanged) {
      byWrite.add(item.encode());
    } else {
      byKey.add(item.encodeAfter(version.key()));
    }
  }

  private Item tombstone(long etcdRevision, ByteString key) throws IOException {
    var record = sys.storage.raft.etcd.api.KeyValue.newBuilder().setKey(key).build();
    return store(etcdRevision, TOMBSTONE, record.toByteArray(), etcdRevision);
  }

  private Item store(long etcdRevision, byte kind, byte[] record, long until) throws IOException {
    var item = new Item(etcdRevision, sequence++, kind, scratch.size(), record.length, until);
    scratch.append(record);
    newestItem = Math.max(newestItem, etcdRevision);
    return item;
  }

  /** Writes the records, and the revision up to which etcd must treat them as compacted. */
  void writeTo(BoltWriter file, ProgressListener progress) throws IOException {
    var pairing = new Pairing(progress);
    byKey.drain(pairing);
    if (pairing.put.isPresent()) {
      throw contradiction(pairing.put.get());
    }
    if (newestItem < revision()) {
      // etcdutl reports and bumps the revision of the last record. No client sees the empty key.
      byWrite.add(tombstone(revision(), ByteString.EMPTY).encode());
    }
    byWrite.drain(new Numbering(file.bucket("key"), progress));
    BoltWriter.Tree meta = file.bucket("meta");
    if (firstChanged > EtcdRevisions.FIRST) {
      meta.put("finishedCompactRev".getBytes(UTF_8), name(firstChanged, 0));
      meta.put("scheduledCompactRev".getBytes(UTF_8), name(firstChanged, 0));
    }
  }

  private static byte[] name(long revision, long subRevision) {
    return Bytes.concat(
        Longs.toByteArray(revision), new byte[] {'_'}, Longs.toByteArray(subRevision));
  }

  private static IOException contradiction(Item item) {
    return new IOException(
        "the snapshot's history contradicts its keys at revision %d: save a snapshot of another member"
            .formatted(item.revision));
  }

  /** Gives each version the place of the put that precedes it. */
  private final class Pairing implements ExternalSort.Sink {
    private final ProgressListener progress;
    private Optional<Item> put = Optional.empty();
    private byte[] lastChange = new byte[Item.BYTES];
    private long done;

    private Pairing(ProgressListener progress) {
      this.progress = progress;
    }

    @Override
    public void add(byte[] record) throws IOException {
      Item item = Item.atEndOf(record);
      if (item.kind != VERSION) {
        if (Arrays.equals(
            record, 0, record.length - Item.BYTES, lastChange, 0, lastChange.length - Item.BYTES)) {
          firstChanged = item.revision + 1;
        }
        lastChange = record;
      }
      if (item.kind == TOMBSTONE && put.isEmpty()) {
        byWrite.add(item.encode());
      } else if (item.kind == PUT && put.isEmpty()) {
        put = Optional.of(item);
      } else if (item.kind == VERSION && put.isPresent() && put.get().revision == item.revision) {
        byWrite.add(
            new Item(
                    item.revision,
                    put.get().sequence,
                    VERSION,
                    item.position,
                    item.length,
                    item.until)
                .encode());
        put = Optional.empty();
      } else {
        throw contradiction(put.orElse(item));
      }
      progress.at("sorting the history", ++done, byKey.size());
    }
  }

  /** Numbers the records of each revision, and writes them. */
  private final class Numbering implements ExternalSort.Sink {
    private final BoltWriter.Tree bucket;
    private final ProgressListener progress;
    private long current;
    private long subRevision;
    private long done;

    private Numbering(BoltWriter.Tree bucket, ProgressListener progress) {
      this.bucket = bucket;
      this.progress = progress;
    }

    @Override
    public void add(byte[] record) throws IOException {
      Item item = Item.atEndOf(record);
      progress.at("writing the keys", ++done, byWrite.size());
      if (item.until < firstChanged) {
        return;
      }
      subRevision = item.revision == current ? subRevision + 1 : 0;
      current = item.revision;
      byte[] name = name(current, subRevision);
      bucket.put(
          item.kind == TOMBSTONE ? Bytes.concat(name, new byte[] {'t'}) : name,
          scratch.read(item.position, item.length));
    }
  }
}
