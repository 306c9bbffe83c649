package sys.storage.raft.engine.etcdfile;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.HistoryCompactor;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.RetainedHistory;
import sys.storage.raft.engine.state.keyspace.history.RevisionTimes;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/**
 * Turns etcd's snapshot into the body of a snapshot that a standby loads. The body has etcd's
 * revisions, leases and users, and its latest history, so that watches can resume from before the
 * snapshot. The body is encoded while it is read, and needs no second file. Not thread-safe.
 */
public final class EtcdConversion implements Closeable {

  /** A member retains history in a quarter of its memory at most. */
  private static final int HISTORY_PART = 4;

  private static final int SLICE_BYTES = 64 << 10;

  private final EtcdFile file;
  private final RecentChangeIndex changes;
  private final LatestKeyVersionIndex.Cursor keys;
  private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();
  private final SnapshotBody.Writer out;
  private final long memoryBytes;
  private final long bodyBytes;
  private final InputStream body = new Body();
  private boolean closed;

  /**
   * What the standby contributes to the snapshot.
   *
   * @param clusterId etcd's cluster ID, which its file does not contain
   * @param featureLevel the standby's level. The snapshot raises it to {@link
   *     FeatureLevel#ETCD_PRIMARY}, which all members must therefore support
   * @param memoryLimitBytes how much memory a member may use for the data
   */
  public record Target(
      long clusterId, int featureLevel, HistoryLimits limits, long memoryLimitBytes) {}

  private EtcdConversion(EtcdFile file, Target target) throws IOException {
    this.file = file;
    this.changes = file.index().changes();
    this.keys = file.index().cursor();
    this.memoryBytes = file.index().memoryBytes();
    changes.shrinkTo(Math.max(0, target.memoryLimitBytes - memoryBytes));
    long oldest = changes.oldestWithin(target.limits);
    var compacted = OptionalLong.of(EtcdRevisions.fromEtcd(file.compactedRevision()));
    this.out =
        file.state()
            .start(
                new DataOutputStream(encoded),
                Math.max(target.featureLevel, FeatureLevel.ETCD_PRIMARY.number()),
                new HistoryCompactor.Reach(oldest, oldest, target.limits, true, compacted),
                new RetainedHistory.Saved(changes.forgotten(), memoryBytes, new RevisionTimes()),
                Lineage.NONE.with(EtcdSource.of(target.clusterId)));
    this.bodyBytes =
        encoded.size()
            + changes.bodyBytes()
            + file.index().bodyBytes()
            + SnapshotBody.Writer.END_BYTES;
  }

  /**
   * Verifies and scans the file, which must stay in place until the conversion is closed.
   *
   * @throws DataTooLarge if a key, a value or the users exceed this store's limits
   * @throws IOException if the file is damaged
   */
  public static EtcdConversion open(Path path, Target target, ProgressListener progress)
      throws IOException {
    EtcdFile file = scan(path, target, progress);
    try {
      return new EtcdConversion(file, target);
    } catch (IOException | RuntimeException failure) {
      file.close();
      throw failure;
    }
  }

  private static EtcdFile scan(Path path, Target target, ProgressListener progress)
      throws IOException {
    try {
      return EtcdFile.open(path, target.memoryLimitBytes / HISTORY_PART, progress);
    } catch (IllegalStateException e) {
      if (e.getCause() instanceof OutOfMemoryError) {
        throw new DataTooLarge("the leader cannot sort etcd's keys: " + e.getMessage());
      }
      throw e;
    }
  }

  /** Returns the newest revision, in etcd's numbering. */
  public long revision() {
    return file.revision();
  }

  /** Estimates the memory that a member needs for the data without its history. */
  public long memoryBytes() {
    return memoryBytes;
  }

  /** Returns the exact length of the body. */
  public long bodyBytes() {
    return bodyBytes;
  }

  /** Returns the body, which can be read once. Closing it closes the conversion. */
  public InputStream body() {
    return body;
  }

  private byte[] nextSlice() throws IOException {
    while (!closed && encoded.size() < SLICE_BYTES) {
      if (changes.size() > 0) {
        out.change(file.takeFirstChange());
      } else if (keys.hasNext()) {
        out.key(keys.next());
      } else {
        out.end(Optional.empty());
        close(); // The member needs the memory of the indexes to load the body.
      }
    }
    byte[] slice = encoded.toByteArray();
    encoded.reset();
    return slice;
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      file.close();
    }
  }

  private final class Body extends InputStream {
    private InputStream slice = InputStream.nullInputStream();

    private InputStream slice() throws IOException {
      if (slice.available() == 0) {
        slice = new ByteArrayInputStream(nextSlice());
      }
      return slice;
    }

    @Override
    public int read() throws IOException {
      return slice().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      return length == 0 ? 0 : slice().read(target, offset, length);
    }

    @Override
    public void close() throws IOException {
      EtcdConversion.this.close();
    }
  }
}
