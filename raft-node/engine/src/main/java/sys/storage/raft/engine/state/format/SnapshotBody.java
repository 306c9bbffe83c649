package sys.storage.raft.engine.state.format;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.AccountsCodec;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.ContentHash;
import sys.storage.raft.engine.state.keyspace.HistoryCompactor;
import sys.storage.raft.engine.state.keyspace.KeyRecordStore;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;
import sys.storage.raft.engine.state.keyspace.Leases;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryLinker;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.keyspace.history.RetainedHistory;
import sys.storage.raft.engine.state.keyspace.history.RevisionTimes;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.standby.PartialPrimarySnapshot;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.KnownStandbys;
import sys.storage.raft.engine.state.standby.lineage.Lineage;

/**
 * Writes and reads the body of a snapshot.
 *
 * <p>The head, with sizes in bytes: version (4), revision (8), the {@link ClusterSecret} (32),
 * oldest revision (8), sessions (length (4) and data), four numbers that describe how much history
 * all members keep (8 each), the {@link Lineage}.
 *
 * <p>Parts follow, each starting with its kind (1): users and roles if there are any, quotas,
 * leases, the changes of the history in order, the keys in order, an end marker. The {@link
 * PartialPrimarySnapshot} comes last.
 *
 * <p>Each older version lacks what the later ones add. Version 2 adds leases. Version 3 adds users.
 * Version 4 adds how much history is kept, and the changes of the oldest revision. Version 5 adds
 * the lineage and the partial snapshot of the primary. Version 6 adds the secret, and the lineage's
 * standbys. Version 7 ends the head with the revision of the last compaction by a client (8) and
 * the {@link RetainedHistory.Saved}, and its changes may begin before the oldest revision. Version
 * 8 appends the lineage's {@link EtcdSource} to the head: 1 followed by its value, or 0. Version 9
 * appends the {@link EtcdFindings} to that value, and adds quotas and the owners of users. Version
 * 10 adds a part for a lease with a {@link Holder}, and the holders of sessions. Version 11 adds a
 * part for the {@link LeaseSilence}, which follows the leases.
 */
public final class SnapshotBody {

  /** The version for feature levels 1 and 2. */
  static final int WITHOUT_LEASES = 1;

  public static final int WITH_LEASES = 2;
  public static final int WITH_USERS = 3;
  static final int WITH_RULES = 4;

  public static final int WITH_LINEAGE = 5;
  static final int WITH_SECRET = 6;
  static final int WITH_RETENTION = 7;
  static final int WITH_ETCD = 8;
  static final int WITH_ETCD_FINDINGS = 9;
  static final int WITH_HOLDERS = 10;
  static final int WITH_SILENCE = 11;

  private static final int END = 0;
  private static final int CHANGE = 1;
  private static final int KEY = 2;
  private static final int LEASE = 3;
  private static final int ACCOUNTS = 4;
  private static final int QUOTA = 5;
  private static final int HELD_LEASE = 6;
  private static final int SILENCE = 7;

  /**
   * The size limit for the encoded session table. The table normally takes at most about 50 MB. The
   * limit is much higher because, at feature level 1, the stored replies to failed conditions may
   * contain large values.
   */
  private static final int MAX_SESSION_BYTES = 1 << 30;

  private SnapshotBody() {}

  /** Returns the body version that all members can read at a feature level. */
  public static int version(int featureLevel) {
    if (FeatureLevel.SILENT_LEASES.isActiveAt(featureLevel)) {
      return WITH_SILENCE;
    }
    if (FeatureLevel.HOLDERS.isActiveAt(featureLevel)) {
      return WITH_HOLDERS;
    }
    if (FeatureLevel.ETCD_FINDINGS.isActiveAt(featureLevel)) {
      return WITH_ETCD_FINDINGS;
    }
    if (FeatureLevel.ETCD_PRIMARY.isActiveAt(featureLevel)) {
      return WITH_ETCD;
    }
    if (FeatureLevel.RETAINED_HISTORY.isActiveAt(featureLevel)) {
      return WITH_RETENTION;
    }
    if (FeatureLevel.CLUSTER_SECRET.isActiveAt(featureLevel)) {
      return WITH_SECRET;
    }
    if (FeatureLevel.STANDBY_CLUSTERS.isActiveAt(featureLevel)) {
      return WITH_LINEAGE;
    }
    if (FeatureLevel.REPLICATED_SETTINGS.isActiveAt(featureLevel)) {
      return WITH_RULES;
    }
    if (FeatureLevel.USERS.isActiveAt(featureLevel)) {
      return WITH_USERS;
    }
    return FeatureLevel.ETCD_API.isActiveAt(featureLevel) ? WITH_LEASES : WITHOUT_LEASES;
  }

  /**
   * Returns the first revision whose changes a body holds.
   *
   * @param roomBytes the size up to which retained history may enlarge the body
   */
  public static long firstChanged(int version, Keyspace keyspace, long roomBytes) {
    HistoryCompactor compactor = keyspace.compactor();
    if (version < WITH_RULES) {
      return compactor.oldest() + 1;
    }
    long historyBytes = roomBytes - keyspace.dataBytes();
    long complete = Math.max(compactor.firstWatched(), keyspace.history().lastOmission() + 1);
    return keyspace.history().firstWithin(historyBytes, complete, compactor.firstRequired());
  }

  /** Writes a body, part by part. */
  public static final class Writer {

    /** How many bytes {@link #end} writes in the newest version, without a partial snapshot. */
    public static final int END_BYTES = 2;

    private final DataOutputStream out;
    private final int version;

    public Writer(DataOutputStream out, int version) {
      this.out = out;
      this.version = version;
    }

    /**
     * Writes the head.
     *
     * @param firstChanged the first revision whose changes follow
     */
    public void start(
        long revision,
        HistoryCompactor.Reach reach,
        RetainedHistory.Saved retained,
        long firstChanged,
        byte[] sessions,
        Lineage lineage,
        ClusterSecret secret)
        throws IOException {
      out.writeInt(version);
      out.writeLong(revision);
      if (version >= WITH_SECRET) {
        secret.bytes().writeTo(out);
      }
      out.writeLong(reach.oldest());
      out.writeInt(sessions.length);
      out.write(sessions);
      if (version >= WITH_RULES) {
        out.writeLong(firstChanged);
        out.writeLong(reach.oldestForAll());
        out.writeLong(reach.limits().historyRevisions());
        out.writeLong(reach.limits().historyBytes());
      }
      if (version >= WITH_LINEAGE) {
        lineage.writeTo(out);
      }
      if (version >= WITH_SECRET) {
        lineage.standbys().writeTo(out);
      }
      if (version >= WITH_RETENTION) {
        out.writeLong(reach.compacted().orElse(reach.oldestForAll()));
        out.writeLong(retained.first());
        out.writeLong(retained.dataBytes());
        retained.times().writeTo(out);
      }
      if (version >= WITH_ETCD) {
        out.writeBoolean(lineage.etcd().isPresent());
        if (lineage.etcd().isPresent()) {
          lineage.etcd().get().writeTo(out);
        }
      }
      if (version >= WITH_ETCD_FINDINGS && lineage.etcd().isPresent()) {
        lineage.etcdFindings().writeTo(out);
      }
    }

    /**
     * Writes the users and roles, if any. No version check is needed, because none can exist below
     * the feature level that introduces them.
     */
    public void accounts(Accounts accounts) throws IOException {
      if (!accounts.equals(Accounts.NONE)) {
        out.writeByte(ACCOUNTS);
        out.write(AccountsCodec.encode(accounts));
      }
    }

    public void quotas(List<Quota> quotas) throws IOException {
      for (Quota quota : quotas) {
        out.writeByte(QUOTA);
        quota.writeTo(out);
      }
    }

    /**
     * Writes the leases. No version check is needed, because neither they nor their holders can
     * exist below the feature levels that introduce them.
     */
    public void leases(SortedMap<Long, Leases.Lease> leases) throws IOException {
      for (Map.Entry<Long, Leases.Lease> lease : leases.entrySet()) {
        Holder holder = lease.getValue().holder();
        boolean held = !holder.equals(Holder.NOBODY);
        out.writeByte(held ? HELD_LEASE : LEASE);
        out.writeLong(lease.getKey());
        out.writeLong(lease.getValue().seconds());
        if (held) {
          holder.writeTo(out);
        }
      }
    }

    /** Writes the result of {@link LeaseSilence#encode}. */
    public void silence(byte[] encoded) throws IOException {
      out.writeByte(SILENCE);
      out.write(encoded);
    }

    /** Returns how many bytes {@link #key} writes in the newest version. */
    public static long keyBytes(int keyBytes, long valueBytes) {
      return 1L + Integer.BYTES + keyBytes + versionBytes(valueBytes);
    }

    /** Returns how many bytes {@link #change} writes in the newest version. */
    public static long changeBytes(int keyBytes, Optional<Long> replacedBytes) {
      return 3L
          + Long.BYTES
          + Integer.BYTES
          + keyBytes
          + replacedBytes.map(Writer::versionBytes).orElse(0L);
    }

    private static long versionBytes(long valueBytes) {
      return 4L * Long.BYTES + Integer.BYTES + valueBytes;
    }

    public void change(HistoryRecord change) throws IOException {
      out.writeByte(CHANGE);
      out.writeLong(change.revision());
      out.writeBoolean(change.deletion());
      bytes(change.key().bytes());
      out.writeBoolean(change.before().isPresent());
      if (change.before().isPresent()) {
        version(change.before().get());
      }
    }

    public void key(KeyValue keyValue) throws IOException {
      out.writeByte(KEY);
      bytes(keyValue.key().bytes());
      version(keyValue);
    }

    public void end(Optional<PartialPrimarySnapshot.Parts> arriving) throws IOException {
      out.writeByte(END);
      if (version >= WITH_LINEAGE) {
        PartialPrimarySnapshot.write(arriving, out);
      }
    }

    private void version(KeyValue written) throws IOException {
      out.writeLong(written.createRevision());
      out.writeLong(written.modRevision());
      out.writeLong(written.version());
      if (version >= WITH_LEASES) {
        out.writeLong(written.lease());
      }
      bytes(written.value().bytes());
    }

    private void bytes(byte[] bytes) throws IOException {
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  /** The part of a body before its users, leases and keys. */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  public record Head(
      int version,
      long revision,
      byte[] sessions,
      long firstChanged,
      HistoryCompactor.Reach reach,
      RetainedHistory.Saved retained,
      Lineage lineage,
      ClusterSecret secret) {}

  /**
   * Reads the head of a body whose integrity has already been checked.
   *
   * @param options the history limits to use if the body has none
   * @throws IOException if the body cannot be read, or has an unsupported version
   */
  public static Head readHead(DataInputStream in, HistoryLimits options) throws IOException {
    return readHead(in, options, /* withSessions= */ true);
  }

  private static Head readHead(DataInputStream in, HistoryLimits options, boolean withSessions)
      throws IOException {
    int version = in.readInt();
    if (version < WITHOUT_LEASES || version > WITH_SILENCE) {
      throw new IOException(
          "the snapshot's body has version %d, but this program reads versions %d to %d"
              .formatted(version, WITHOUT_LEASES, WITH_SILENCE));
    }
    long revision = in.readLong();
    ClusterSecret secret = version >= WITH_SECRET ? ClusterSecret.readFrom(in) : ClusterSecret.NONE;
    long oldestRevision = in.readLong();
    byte[] sessions = new byte[0];
    if (withSessions) {
      sessions = readBytes(in, MAX_SESSION_BYTES);
    } else {
      in.skipNBytes(in.readInt());
    }
    long firstChanged = version >= WITH_RULES ? in.readLong() : oldestRevision + 1;
    boolean agreed = version >= WITH_RULES;
    long oldestForAll = agreed ? in.readLong() : oldestRevision;
    HistoryLimits limits = agreed ? new HistoryLimits(in.readLong(), in.readLong()) : options;
    Lineage lineage = version >= WITH_LINEAGE ? Lineage.readFrom(in) : Lineage.NONE;
    KnownStandbys standbys =
        version >= WITH_SECRET ? KnownStandbys.readFrom(in) : KnownStandbys.NONE;
    OptionalLong compacted =
        version >= WITH_RETENTION ? OptionalLong.of(in.readLong()) : OptionalLong.empty();
    RetainedHistory.Saved retained =
        version >= WITH_RETENTION
            ? new RetainedHistory.Saved(in.readLong(), in.readLong(), RevisionTimes.readFrom(in))
            : RetainedHistory.Saved.from(oldestRevision);
    if (version >= WITH_ETCD && in.readBoolean()) {
      EtcdSource source = EtcdSource.readFrom(in);
      lineage =
          lineage.with(
              version >= WITH_ETCD_FINDINGS ? source.with(EtcdFindings.readFrom(in)) : source);
    }
    var reach = new HistoryCompactor.Reach(oldestRevision, oldestForAll, limits, agreed, compacted);
    return new Head(
        version, revision, sessions, firstChanged, reach, retained, lineage.with(standbys), secret);
  }

  /** Reads the parts that follow the head, up to the end of the keys. */
  public static Keyspace readKeyspace(Head head, DataInputStream in, HistoryRetention retention)
      throws IOException {
    var parts = new Parts(head, retention.roomBeside(head.retained.dataBytes()));
    try {
      KeyRecordStore records = parts.read(in);
      var keyspace =
          new Keyspace(
              head.reach,
              new RetainedHistory(parts.history, retention, head.retained),
              records,
              parts.history,
              parts.hash,
              parts.leases,
              head.revision,
              parts.size);
      keyspace.setRights(new PermissionChecker(parts.accounts));
      keyspace.setQuotas(parts.quotas);
      return keyspace;
    } catch (IOException | RuntimeException failure) {
      parts.close();
      throw failure;
    }
  }

  /** Reads the head, but skips the session table, which can be large. */
  public static Head readHeadWithoutSessions(DataInputStream in) throws IOException {
    return readHead(in, HistoryLimits.DEFAULTS, /* withSessions= */ false);
  }

  /** Receives the parts of a body, in their order. */
  public interface Visitor {
    void accounts(Accounts accounts);

    void quota(Quota quota);

    void lease(long id, long seconds) throws IOException;

    void change(HistoryRecord change) throws IOException;

    void key(KeyValue keyValue) throws IOException;
  }

  /** Reads the same parts as {@link #readKeyspace}, but keeps none of them in memory. */
  public static void scan(Head head, DataInputStream in, Visitor visitor) throws IOException {
    for (int kind = in.readUnsignedByte(); kind != END; kind = in.readUnsignedByte()) {
      switch (kind) {
        case ACCOUNTS -> visitor.accounts(AccountsCodec.decode(in));
        case QUOTA -> visitor.quota(Quota.readFrom(in));
        case LEASE, HELD_LEASE -> visitor.lease(in.readLong(), readLease(kind, in).seconds());
        case SILENCE -> new LeaseSilence().readFrom(in);
        case CHANGE -> visitor.change(readChange(head.version, in));
        case KEY ->
            visitor.key(readVersion(head.version, Key.of(readBytes(in, Key.MAX_BYTES)), in));
        default -> throw new IOException("the snapshot has a part of unknown kind " + kind);
      }
    }
  }

  private static Leases.Lease readLease(int kind, DataInputStream in) throws IOException {
    return new Leases.Lease(
        in.readLong(), kind == HELD_LEASE ? Holder.readFrom(in) : Holder.NOBODY);
  }

  private static HistoryRecord readChange(int version, DataInputStream in) throws IOException {
    long at = in.readLong();
    boolean deletion = in.readBoolean();
    Key key = Key.of(readBytes(in, Key.MAX_BYTES));
    Optional<KeyValue> before =
        in.readBoolean() ? Optional.of(readVersion(version, key, in)) : Optional.empty();
    return new HistoryRecord(at, HistoryRecord.NONE, HistoryRecord.NONE, deletion, key, before);
  }

  private static KeyValue readVersion(int version, Key key, DataInputStream in) throws IOException {
    long createRevision = in.readLong();
    long modRevision = in.readLong();
    long writes = in.readLong();
    long lease = version >= WITH_LEASES ? in.readLong() : Leases.NONE;
    Value value = Value.of(readBytes(in, Value.MAX_BYTES));
    return new KeyValue(key, value, createRevision, modRevision, writes, lease);
  }

  private static byte[] readBytes(DataInputStream in, int limit) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > limit) {
      throw new IOException("a length of %d is outside 0..%d".formatted(length, limit));
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  private static final class Parts implements AutoCloseable {
    private final KeyRecordStore.Loader loader = new KeyRecordStore.Loader();
    private final ContentHash hash = new ContentHash();
    private final History history;
    private final Leases leases = new Leases();
    private final List<Quota> quotas = new ArrayList<>();
    private final long firstChanged;
    private final long required;
    private final long historyRoom;
    private final long revision;
    private final int version;

    private Accounts accounts = Accounts.NONE;
    private long size;

    Parts(Head head, long historyRoom) {
      this.firstChanged = head.firstChanged;
      this.required = head.reach.oldest();
      this.historyRoom = historyRoom;
      this.revision = head.revision;
      this.version = head.version;
      history = new History(firstChanged - 1);
    }

    KeyRecordStore read(DataInputStream in) throws IOException {
      int kind = in.readUnsignedByte();
      if (kind == ACCOUNTS) {
        accounts = AccountsCodec.decode(in);
        kind = in.readUnsignedByte();
      }
      for (; kind == QUOTA; kind = in.readUnsignedByte()) {
        quotas.add(Quota.readFrom(in));
      }
      for (; kind == LEASE || kind == HELD_LEASE; kind = in.readUnsignedByte()) {
        leases.grant(in.readLong(), readLease(kind, in));
      }
      if (kind == SILENCE) {
        leases.silence().readFrom(in);
        kind = in.readUnsignedByte();
      }
      if (kind != CHANGE && firstChanged <= revision) {
        history.pass(revision);
      }
      for (; kind == CHANGE; kind = in.readUnsignedByte()) {
        add(readChange(version, in));
      }
      var linker = new HistoryLinker(history);
      for (; kind == KEY; kind = in.readUnsignedByte()) {
        readKey(in, linker);
      }
      if (kind != END) {
        throw new IOException("the snapshot has a part of unknown kind " + kind);
      }
      KeyRecordStore records = loader.create();
      linker.takeRest(deletion ->
          records.addTombstone(history.keyAt(deletion), history.revisionAt(deletion), deletion));
      return records;
    }

    /**
     * Reads one key. This is a separate method because the JIT compiles a frequently called method
     * much sooner than the body of a long-running loop.
     */
    private void readKey(DataInputStream in, HistoryLinker linker) throws IOException {
      KeyValue keyValue = readVersion(version, Key.of(readBytes(in, Key.MAX_BYTES)), in);
      loader.add(keyValue, linker.take(keyValue));
      hash.add(keyValue);
      leases.attach(keyValue.lease(), keyValue.key());
      size++;
    }

    private void add(HistoryRecord change) {
      long at = change.revision();
      if (history.end() == 0 && at > firstChanged) {
        // The first revision has no changes, because a new cluster skipped to it. See
        // ReplicatedSettings.
        history.pass(firstChanged);
      }
      // The member that wrote the snapshot may have had more room for retained history.
      while (history.forgotten() + 1 < Math.min(required, at)
          && history.bytesFrom(firstChanged) > historyRoom) {
        history.forgetOldest();
      }
      var _ = history.append(change);
    }

    @Override
    public void close() {
      loader.close();
      history.close();
      leases.close();
    }
  }
}
