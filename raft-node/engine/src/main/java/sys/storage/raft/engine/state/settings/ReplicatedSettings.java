package sys.storage.raft.engine.state.settings;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Arrays;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;

/**
 * The contents of a feature level entry: the settings that all members use from that entry on.
 *
 * <p>A member's local settings must never affect what an entry does. Otherwise two members would
 * execute the entry differently, and their states would diverge permanently. The leader therefore
 * writes its own settings into the log.
 *
 * <p>The binary form, with sizes in bytes, starts with the level (1). From {@link
 * FeatureLevel#REPLICATED_SETTINGS} on, historyRevisions, historyBytes and usedRevisions follow (8
 * each), and then uncommitted (8) unless it is 0 and nothing follows. From {@link
 * FeatureLevel#CLUSTER_SECRET} on, restored (1) may follow, and then the secret (32).
 *
 * @param level the feature level, from 1
 * @param history the history limits
 * @param usedRevisions if this cluster is created from another cluster's data, the time in
 *     microseconds since 1970; otherwise 0. The state then {@linkplain SkippedRevisions skips} the
 *     revisions that the other cluster may have used, and compacts its history
 * @param uncommitted the number of entries directly before this one that the other cluster may
 *     never have committed
 * @param restored whether this cluster is created from a backup, and not from a member's volume
 * @param secret replaces the cluster's secret. {@link ClusterSecret#NONE} leaves the secret of an
 *     existing cluster unchanged
 */
public record ReplicatedSettings(
    int level,
    HistoryLimits history,
    long usedRevisions,
    long uncommitted,
    boolean restored,
    ClusterSecret secret) {

  private static final int BYTES = 1 + 3 * Long.BYTES;
  private static final int NANOS_PER_MICRO = 1_000;

  /** Creates settings for a log whose preceding entries are all committed. */
  public ReplicatedSettings(int level, HistoryLimits history, long usedRevisions) {
    this(level, history, usedRevisions, 0, false, ClusterSecret.NONE);
  }

  /** Creates settings for an existing cluster, which skips no revisions. */
  public ReplicatedSettings(int level, HistoryLimits history) {
    this(level, history, 0);
  }

  /**
   * Returns the initial settings of a cluster that is created from another cluster's data.
   *
   * @param wallNanos the current time in nanoseconds since 1970
   */
  public static ReplicatedSettings ofNewCluster(HistoryLimits history, long wallNanos) {
    return new ReplicatedSettings(FeatureLevel.HIGHEST, history, usedRevisionsAt(wallNanos));
  }

  /**
   * Returns a copy of these settings for a log whose last {@code entries} entries may be
   * uncommitted.
   */
  public ReplicatedSettings after(long entries) {
    return new ReplicatedSettings(level, history, usedRevisions, entries, restored, secret);
  }

  /** Returns a copy of these settings for a cluster that is created from a backup. */
  public ReplicatedSettings fromBackup() {
    return new ReplicatedSettings(level, history, usedRevisions, uncommitted, true, secret);
  }

  /** Returns a copy of these settings that gives the cluster a new secret. */
  public ReplicatedSettings with(ClusterSecret next) {
    return new ReplicatedSettings(level, history, usedRevisions, uncommitted, restored, next);
  }

  /** Returns an entry as it may leave the cluster (rule 33 in docs/internals/protocol.md). */
  public static Entry withoutSecret(Entry entry) {
    if (entry.kind() != Entry.Kind.FEATURE_LEVEL || !decode(entry.payload()).secret.exists()) {
      return entry;
    }
    byte[] payload = decode(entry.payload()).with(ClusterSecret.NONE).encode();
    return Entry.create(entry.index(), entry.term(), entry.logTimeMillis(), entry.kind(), payload);
  }

  public static long usedRevisionsAt(long wallNanos) {
    return Math.max(1, wallNanos / NANOS_PER_MICRO);
  }

  /**
   * Returns the last revision that a new cluster skips.
   *
   * @param revision the newest revision of the data that the cluster is created from
   */
  public long lastSkipped(long revision) {
    return SkippedRevisions.last(level(), usedRevisions, revision);
  }

  /** Returns the payload of a feature level entry. */
  public byte[] encode() {
    if (!FeatureLevel.REPLICATED_SETTINGS.isActiveAt(level)) {
      return new byte[] {(byte) level};
    }
    ByteBuffer out =
        ByteBuffer.allocate(BYTES + Long.BYTES + 1 + ClusterSecret.BYTES)
            .put((byte) level)
            .putLong(history.historyRevisions())
            .putLong(history.historyBytes())
            .putLong(usedRevisions);
    if (restored || secret.exists()) {
      out.putLong(uncommitted).put((byte) (restored ? 1 : 0));
    } else if (uncommitted != 0) {
      out.putLong(uncommitted);
    }
    if (secret.exists()) {
      secret.bytes().copyTo(out);
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Decodes the payload of an entry. A payload with only a level gets the default limits. */
  public static ReplicatedSettings decode(ByteBuffer payload) {
    ByteBuffer in = payload.slice();
    int level = Byte.toUnsignedInt(in.get());
    return in.remaining() < BYTES - 1
        ? new ReplicatedSettings(level, HistoryLimits.DEFAULTS)
        : new ReplicatedSettings(
            level,
            new HistoryLimits(in.getLong(), in.getLong()),
            in.getLong(),
            in.hasRemaining() ? in.getLong() : 0,
            in.hasRemaining() && in.get() != 0,
            in.hasRemaining()
                ? new ClusterSecret(ByteString.copyFrom(in, ClusterSecret.BYTES))
                : ClusterSecret.NONE);
  }
}
