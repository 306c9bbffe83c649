package sys.storage.raft.engine.etcdfile;

import com.google.common.io.ByteStreams;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.engine.state.settings.SkippedRevisions;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.engine.storage.snapshot.SavedSnapshotReader;

/**
 * Converts a saved snapshot into a file that etcd 3.4 and later can restore. The memory needed does
 * not depend on the number of keys, changes or leases.
 *
 * <p>The file names no storage version, because etcd refuses a version newer than its own.
 */
public final class EtcdExport {

  /** etcd's restore expects these buckets, and enters the new members itself. */
  private static final List<String> EMPTY_BUCKETS =
      List.of("alarm", "cluster", "members", "members_removed");

  private EtcdExport() {}

  /**
   * What a new file holds. The revisions are in etcd's numbering.
   *
   * @param revision the revision at which etcd starts
   * @param firstWatched etcd cancels a watch from an earlier revision as compacted
   */
  public record Contents(
      long sourceRevision,
      long revision,
      long firstWatched,
      long keys,
      long leases,
      Accounts accounts,
      int droppedQuotas) {}

  /**
   * Converts a snapshot of a RaftCluster. Temporary files go into the directory of the target.
   *
   * @param writtenUntil until when the cluster may have made revisions, which etcd must skip; empty
   *     if it made none after the snapshot
   * @throws IOException when the source is damaged, or the target exists or cannot be written
   */
  public static Contents convert(
      Path source, Path target, Optional<Instant> writtenUntil, ProgressListener progress)
      throws IOException {
    try (var pending = new PendingEtcdSnapshot(target);
        DataInputStream body = SavedSnapshotReader.openBody(source, progress);
        var scratch = new ScratchFile(pending.directory())) {
      SnapshotBody.Head head = SnapshotBody.readHeadWithoutSessions(body);
      var database = new Database(head, writtenUntil, scratch);
      SnapshotBody.scan(head, body, database);
      database.writeTo(new BoltWriter(pending.channel()), progress);
      pending.complete(progress);
      return new Contents(
          EtcdRevisions.toEtcd(head.revision()),
          database.versions.revision(),
          database.versions.firstChanged(),
          database.keys,
          database.leases.written(),
          database.accounts,
          database.quotas);
    } catch (EOFException | IllegalArgumentException malformed) {
      throw new IOException(
          "%s is not a valid snapshot (%s): save another one".formatted(source, malformed),
          malformed);
    }
  }

  /**
   * Copies a database that etcd wrote, and adds the checksum if it has none.
   *
   * @throws IOException when the source is damaged, or the target exists or cannot be written
   */
  public static void copy(Path source, Path target, ProgressListener progress) throws IOException {
    try (var pending = new PendingEtcdSnapshot(target);
        BoltFile database = BoltFile.open(source);
        InputStream in = Files.newInputStream(source)) {
      if (EtcdctlSnapshotFormat.hasHash(source)) {
        EtcdctlSnapshotFormat.checkHash(source, progress);
      }
      if (!database.has("key")) {
        throw new IOException(
            source + " is a bbolt file, but not an etcd database: it has no keys");
      }
      database.forEach(
          "key", _ -> progress.at("checking the keys", database.pagesRead(), database.pages()));
      ByteStreams.limit(in, database.bytes())
          .transferTo(Channels.newOutputStream(pending.channel()));
      pending.complete(progress);
    }
  }

  /** Collects the parts of a snapshot for etcd's buckets. */
  private static final class Database implements SnapshotBody.Visitor {
    private final KeyBucketWriter versions;
    private final LeaseBucketWriter leases;
    private final boolean keepsHistory;

    private Accounts accounts = Accounts.NONE;
    private long keys;
    private int quotas;

    private Database(SnapshotBody.Head head, Optional<Instant> writtenUntil, ScratchFile scratch) {
      Optional<Long> skipped =
          writtenUntil.map(time -> SkippedRevisions.lastUsedUntil(time, head.revision()));
      keepsHistory = skipped.isEmpty();
      versions =
          new KeyBucketWriter(
              scratch, skipped.orElse(head.firstChanged()), skipped.orElse(head.revision()));
      leases = new LeaseBucketWriter(scratch);
    }

    @Override
    public void accounts(Accounts found) {
      accounts = found;
    }

    @Override
    public void quota(Quota quota) {
      quotas++;
    }

    @Override
    public void lease(long id, long seconds) throws IOException {
      leases.grant(id, seconds);
    }

    @Override
    public void change(HistoryRecord change) throws IOException {
      if (keepsHistory) {
        versions.add(change);
      }
    }

    @Override
    public void key(KeyValue keyValue) throws IOException {
      versions.add(keyValue);
      leases.require(keyValue.lease());
      keys++;
    }

    private void writeTo(BoltWriter file, ProgressListener progress) throws IOException {
      EMPTY_BUCKETS.forEach(file::bucket);
      AuthBucketWriter.write(accounts, file);
      leases.writeTo(file);
      versions.writeTo(file, progress);
      file.finish();
    }
  }
}
