package sys.storage.raft.engine.member;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import sys.storage.raft.core.CoreOptions;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.storage.StorageOptions;

/**
 * @param snapshotInterval the time between snapshots, provided that the state has changed enough:
 *     see {@link SnapshotPolicy}
 * @param snapshotLogBytes a snapshot does not wait for the interval once the log has grown by this
 *     many bytes
 * @param stateBytes memory outside the heap that keys, values and history may take
 * @param queuedRequests how many client requests may wait for the core; further ones are refused
 * @param queuedMessages how many peer messages may wait for the core; at this limit, the member
 *     stops reading from its peers
 * @param stateComparisonInterval how often the leader compares the members' states
 */
public record MemberOptions(
    CoreOptions core,
    StorageOptions storage,
    HistoryLimits state,
    Duration snapshotInterval,
    long snapshotLogBytes,
    long stateBytes,
    int queuedRequests,
    int queuedMessages,
    Duration stateComparisonInterval) {

  /** Default options, combined with the settings that a user can choose. */
  public static MemberOptions of(
      long electionTimeoutMillis, Duration snapshotInterval, long historyRevisions) {
    StorageOptions storage = StorageOptions.DEFAULTS;
    return new MemberOptions(
        CoreOptions.withElectionTimeoutMillis(electionTimeoutMillis),
        storage,
        new HistoryLimits(historyRevisions, HistoryLimits.DEFAULTS.historyBytes()),
        snapshotInterval,
        2L * storage.segmentBytes(),
        ProcessLimits.ofThisProcess().stateBytes(),
        10_000,
        4_000,
        Duration.ofSeconds(5));
  }

  /** Returns a copy of these options with another safety mode. */
  public MemberOptions withSafetyMode(SafetyMode mode) {
    return with(
        core.withSafetyMode(mode),
        new StorageOptions(storage.segmentBytes(), mode != SafetyMode.SAFE));
  }

  public MemberOptions withStorage(StorageOptions other) {
    return with(core, other);
  }

  private MemberOptions with(CoreOptions otherCore, StorageOptions otherStorage) {
    return new MemberOptions(
        otherCore,
        otherStorage,
        state,
        snapshotInterval,
        snapshotLogBytes,
        stateBytes,
        queuedRequests,
        queuedMessages,
        stateComparisonInterval);
  }

  public SafetyMode safetyMode() {
    return core.safetyMode();
  }

  /**
   * Generates the incarnation of a new data directory. In the mode unsafe-identity-reuse, the
   * incarnation is derived from the name, so an empty replacement disk gets the identity of the
   * lost disk.
   */
  public UUID newIncarnation(String memberName) {
    return safetyMode() == SafetyMode.UNSAFE_IDENTITY_REUSE
        ? UUID.nameUUIDFromBytes(memberName.getBytes(StandardCharsets.UTF_8))
        : UUID.randomUUID();
  }
}
