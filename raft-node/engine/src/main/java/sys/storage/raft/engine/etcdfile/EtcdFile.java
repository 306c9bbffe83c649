package sys.storage.raft.engine.etcdfile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.CharConversionException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.ImportedState;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.Lease;

/**
 * Reads the data of etcd 3.4 or later. The file is either written by {@code etcdctl snapshot save}
 * or a copy of {@code member/snap/db}. Not thread-safe.
 */
public final class EtcdFile implements Closeable {

  private static final int LEAST_PAGE_BYTES = 512;
  private static final int MAX_MEMBER_BYTES = 64 << 10;
  private static final JsonMapper JSON = new JsonMapper();

  private final BoltFile file;
  private final LatestKeyVersionIndex keys;
  private final Accounts accounts;
  private final SortedMap<Long, Long> leases = new TreeMap<>();
  private final List<String> memberNames = new ArrayList<>();
  private long revision;
  private long compactedRevision = EtcdRevisions.FIRST;
  private boolean foundCorrupt;

  private EtcdFile(BoltFile file, LatestKeyVersionIndex keys, Accounts accounts) {
    this.file = file;
    this.keys = keys;
    this.accounts = accounts;
    this.revision = keys.revision();
  }

  /** Returns whether the file looks like an etcd database. The file may still be damaged. */
  public static boolean isOne(Path path) throws IOException {
    return BoltFile.isOne(path);
  }

  /**
   * Scans the whole file, but keeps no values in memory.
   *
   * @throws IOException when the file is damaged, or its data exceeds the limits of this store
   */
  public static EtcdFile open(Path path, ProgressListener progress) throws IOException {
    try {
      return open(path, 0, progress);
    } catch (DataTooLarge e) {
      throw new IOException(e.getMessage() + ", and save another snapshot", e);
    }
  }

  /**
   * Refuses a file without a hash, which is a copy of etcd's database and no snapshot.
   *
   * @param insisting how the user can accept the file
   */
  public static void requireHash(Path path, String insisting) throws IOException {
    if (!EtcdctlSnapshotFormat.hasHash(path)) {
      throw new IOException(
          "%s has no checksum, so it is packed, cut off, or a copy of etcd's member/snap/db. Unpack it if it is packed. A copy may lack acknowledged writes, which are only in etcd's log: start etcd, and run etcdctl snapshot save. If that is impossible, %s"
              .formatted(path, insisting));
    }
  }

  /** Opens the file, and indexes as much history as a member can keep in {@code historyBytes}. */
  static EtcdFile open(Path path, long historyBytes, ProgressListener progress) throws IOException {
    if (EtcdctlSnapshotFormat.hasHash(path)) {
      EtcdctlSnapshotFormat.checkHash(path, progress);
    } else if (Files.size(path) % LEAST_PAGE_BYTES != 0) {
      throw EtcdctlSnapshotFormat.damaged(path, Files.size(path), "it ends within a page");
    }
    BoltFile file = BoltFile.open(path);
    try {
      if (!file.has(LatestKeyVersionIndex.BUCKET)) {
        throw new IOException(path + " is a bbolt file, but not an etcd database: it has no keys");
      }
      Accounts accounts = AuthBucketReader.read(file);
      var opened =
          new EtcdFile(file, LatestKeyVersionIndex.read(file, historyBytes, progress), accounts);
      try {
        file.forEach("lease", opened::lease);
        file.forEach("meta", opened::setting);
        file.forEach("alarm", opened::alarm);
        file.forEach("members", opened::member);
        return opened;
      } catch (IOException | RuntimeException failure) {
        opened.keys.close();
        throw failure;
      }
    } catch (IOException | RuntimeException failure) {
      file.close();
      throw failure;
    }
  }

  private void lease(BoltEntry entry) throws IOException {
    try {
      Lease lease = Lease.parseFrom(file.value(entry));
      if (lease.getID() == 0 || lease.getTTL() <= 0) {
        throw file.damaged(
            entry.valueAt(),
            "lease %x has an invalid TTL of %d seconds".formatted(lease.getID(), lease.getTTL()));
      }
      leases.put(lease.getID(), lease.getTTL());
    } catch (InvalidProtocolBufferException malformed) {
      throw file.damaged(entry.valueAt(), "a lease record cannot be decoded");
    }
  }

  /**
   * Raises {@link #revision} to etcd's compaction revision, if that is higher. The keys alone may
   * show too low a revision, because the newest changes may have been deletions that compaction has
   * removed from the file.
   */
  private void setting(BoltEntry entry) throws IOException {
    String name = file.text(entry);
    if (name.equals("finishedCompactRev") || name.equals("scheduledCompactRev")) {
      byte[] compacted = file.value(entry).readNBytes(Long.BYTES);
      if (compacted.length == Long.BYTES) {
        compactedRevision = Math.max(compactedRevision, ByteBuffer.wrap(compacted).getLong());
        revision = Math.max(revision, compactedRevision);
        keys.changes().forgetUpTo(EtcdRevisions.fromEtcd(compactedRevision));
      }
    }
  }

  private void alarm(BoltEntry entry) throws IOException {
    try {
      foundCorrupt |= AlarmMember.parseFrom(file.key(entry)).getAlarm() == AlarmType.CORRUPT;
    } catch (InvalidProtocolBufferException malformed) {
      throw file.damaged(entry.keyAt(), "an alarm record cannot be decoded");
    }
  }

  private void member(BoltEntry entry) throws IOException {
    try {
      memberNames.add(
          JSON.readTree(file.value(entry).readNBytes(MAX_MEMBER_BYTES)).path("name").asText());
    } catch (JsonProcessingException | CharConversionException malformed) {
      // Members are not migrated, so a damaged record must not prevent a restore.
    }
  }

  /** Returns the names of etcd's members. */
  public List<String> memberNames() {
    return List.copyOf(memberNames);
  }

  /** Returns the newest revision, in etcd's numbering. */
  public long revision() {
    return revision;
  }

  /** Returns the revision of the last compaction, in etcd's numbering. */
  long compactedRevision() {
    return compactedRevision;
  }

  LatestKeyVersionIndex index() {
    return keys;
  }

  /** See {@link RecentChangeIndex#takeFirst}. */
  HistoryRecord takeFirstChange() throws IOException {
    return keys.changes().takeFirst(file);
  }

  /** Returns the number of keys. */
  public long keys() {
    return keys.size();
  }

  /** Returns the number of leases. */
  public int leases() {
    return leases.size();
  }

  /** Returns the number of users. */
  public int users() {
    return accounts.users().size();
  }

  /** Returns whether etcd had raised the CORRUPT alarm because its members had different data. */
  public boolean foundCorrupt() {
    return foundCorrupt;
  }

  /** Returns the initial state for a new cluster. */
  public ImportedState state() {
    return new ImportedState(EtcdRevisions.fromEtcd(revision), accounts, leases, keys);
  }

  @Override
  public void close() throws IOException {
    keys.close();
    file.close();
  }
}
