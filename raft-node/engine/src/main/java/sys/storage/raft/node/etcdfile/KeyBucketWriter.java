package sys.storage.raft.node.etcdfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.raft.node.snapshot.ProgressListener;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.etcd.EtcdRangeReader;
import sys.storage.raft.node.state.etcd.EtcdRevisions;
import sys.storage.raft.node.state.history.HistoryRecord;

/**
 * Turns the history and the keys of a snapshot into etcd's records, in the order of the writes.
 *
 * <p>A {@link HistoryRecord} has the place of a put within its revision, but the written version
 * comes later: with the key's next change, or among the keys. A first sort, by revision and key,
 * brings each put next to its version. A second sort restores the order of the writes. The values
 * wait in the scratch file meanwhile. The fields and records are in etcd's numbering.
 */
final class KeyBucketWriter {

  private static final byte PUT = 0;
  private static final byte VERSION = 1;
  private static final byte TOMBSTONE = 2;

  private final ScratchFile scratch;
  private final ExternalSort byKey;
  private final ExternalSort byWrite;
  private final long firstChanged;
  private final long revision;
  private long sequence;
  private long newestItem = EtcdRevisions.FIRST;

  /**
   * The unit of both sorts. Its encoding sorts by revision and sequence.
   *
   * @param sequence the order of arrival
   * @param position the position of etcd's record in the scratch file
   */
  private record Item(long revision, long sequence, byte kind, long position, int length) {
    private static final int BYTES = 3 * Long.BYTES + 1 + Integer.BYTES;

    private byte[] encode() {
      ByteBuffer out = ByteBuffer.allocate(BYTES);
      out.putLong(revision).putLong(sequence).put(kind).putLong(position).putInt(length);
      return out.array();
    }

    private byte[] encodeAfter(Key key) {
      byte[] name = key.bytes();
      return Bytes.concat(
          Longs.toByteArray(revision), Ints.toByteArray(name.length), name, encode());
    }

    private static Item atEndOf(byte[] encoded) {
      ByteBuffer in = ByteBuffer.wrap(encoded, encoded.length - BYTES, BYTES);
      return new Item(in.getLong(), in.getLong(), in.get(), in.getLong(), in.getInt());
    }
  }

  /** Takes the first and the last revision of the history, in the snapshot's own numbering. */
  KeyBucketWriter(ScratchFile scratch, long first, long last) {
    this.scratch = scratch;
    this.byKey = new ExternalSort(scratch);
    this.byWrite = new ExternalSort(scratch);
    // A history that begins with the first write is complete from the empty store on.
    this.firstChanged = first <= 1 ? EtcdRevisions.FIRST : EtcdRevisions.toEtcd(first);
    this.revision = Math.max(EtcdRevisions.toEtcd(last), firstChanged);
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
    return revision;
  }

  void add(HistoryRecord change) throws IOException {
    if (change.before().isPresent()) {
      add(change.before().get());
    }
    long etcdRevision = EtcdRevisions.toEtcd(change.revision());
    if (change.deletion()) {
      addTombstone(etcdRevision, ByteString.copyFrom(change.key().bytes()));
    } else {
      byKey.add(store(etcdRevision, PUT, new byte[0]).encodeAfter(change.key()));
    }
  }

  void add(KeyValue version) throws IOException {
    var record = EtcdRangeReader.message(version);
    Item item = store(record.getModRevision(), VERSION, record.toByteArray());
    if (item.revision < firstChanged) {
      byWrite.add(item.encode());
    } else {
      byKey.add(item.encodeAfter(version.key()));
    }
  }

  private void addTombstone(long etcdRevision, ByteString key) throws IOException {
    var record = sys.storage.raft.etcd.api.KeyValue.newBuilder().setKey(key).build();
    byWrite.add(store(etcdRevision, TOMBSTONE, record.toByteArray()).encode());
  }

  private Item store(long etcdRevision, byte kind, byte[] record) throws IOException {
    var item = new Item(etcdRevision, sequence++, kind, scratch.size(), record.length);
    scratch.append(record);
    newestItem = Math.max(newestItem, etcdRevision);
    return item;
  }

  /** Writes the records, and the revision up to which etcd must treat them as compacted. */
  void writeTo(BoltWriter file, ProgressListener progress) throws IOException {
    if (newestItem < revision) {
      // etcdutl reports and bumps the revision of the last record. No client sees the empty key.
      addTombstone(revision, ByteString.EMPTY);
    }
    var pairing = new Pairing(progress);
    byKey.drain(pairing);
    if (pairing.put.isPresent()) {
      throw contradiction(pairing.put.get());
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
    private long done;

    private Pairing(ProgressListener progress) {
      this.progress = progress;
    }

    @Override
    public void add(byte[] record) throws IOException {
      Item item = Item.atEndOf(record);
      if (item.kind == PUT && put.isEmpty()) {
        put = Optional.of(item);
      } else if (item.kind == VERSION && put.isPresent() && put.get().revision == item.revision) {
        byWrite.add(
            new Item(item.revision, put.get().sequence, VERSION, item.position, item.length)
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
      subRevision = item.revision == current ? subRevision + 1 : 0;
      current = item.revision;
      byte[] name = name(current, subRevision);
      bucket.put(
          item.kind == TOMBSTONE ? Bytes.concat(name, new byte[] {'t'}) : name,
          scratch.read(item.position, item.length));
      progress.at("writing the keys", ++done, byWrite.size());
    }
  }
}
