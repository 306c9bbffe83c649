package sys.storage.raft.engine.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Executor;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.ConfigurationEntry;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.directory.NewClusterDecision;
import sys.storage.raft.engine.storage.snapshot.SnapshotStore;

/**
 * Carries out a {@link NewClusterDecision} before the member starts. The member keeps its log and
 * state, and becomes the only voter of a new cluster.
 *
 * <p>There are four steps. Each is one atomic write, and is skipped if it has already happened.
 * First, the new cluster's replicated settings and a configuration with only this member are
 * appended in a new term. Second, the metadata gets the new cluster id. Third, the newest snapshot
 * gets the new cluster id. Fourth, the decision is deleted. After a crash between two steps, the
 * decision still exists and the member has not started, so the next start continues the work.
 *
 * <p>Uncommitted entries are kept, as with etcd's {@code --force-new-cluster}. The only voter has
 * them, so they are committed together with its first entry as leader.
 */
public final class ForceNewClusterProcedure {

  /** Encodes the new cluster's settings. */
  @FunctionalInterface
  public interface Settings {
    /**
     * Returns the payload of the feature level entry.
     *
     * @param uncommitted how many entries at the end of the log may be uncommitted
     * @param restored whether the data comes from a backup
     */
    byte[] encode(long uncommitted, boolean restored);
  }

  private final DataDirectory directory;
  private final StorageOptions options;
  private final Executor background;
  private final Settings rules;

  /**
   * Prepares to carry out the directory's decision.
   *
   * @param background prepares log segments in advance
   */
  ForceNewClusterProcedure(
      DataDirectory directory, StorageOptions options, Executor background, Settings rules) {
    this.directory = directory;
    this.options = options;
    this.background = background;
    this.rules = rules;
  }

  /**
   * Carries out the directory's pending decision, if there is one.
   *
   * @param background prepares log segments in advance
   * @throws CorruptionException when the directory is damaged, or belongs to neither the old nor
   *     the new cluster
   * @throws IOException when the directory cannot be written; the next start tries again
   */
  public static void carryOut(
      DataDirectory directory, StorageOptions options, Executor background, Settings rules)
      throws IOException {
    new ForceNewClusterProcedure(directory, options, background, rules).carryOut();
  }

  void carryOut() throws IOException {
    Optional<NewClusterDecision> decided = directory.newClusterDecision();
    if (decided.isEmpty()) {
      return;
    }
    NewClusterDecision decision = decided.get();
    UUID present = directory.clusterId().orElseThrow(() -> foreign(decision, "no cluster"));
    if (present.equals(decision.clusterId())) {
      try (NodeStorage storage = NodeStorage.open(directory, options, background)) {
        append(storage, decision.operatorEpoch());
      }
      directory.moveTo(decision);
    } else if (!present.equals(decision.newClusterId())) {
      throw foreign(decision, "cluster " + present);
    }
    SnapshotStore.move(
        directory.disk(),
        directory.snapshotDirectory(),
        decision.clusterId(),
        decision.newClusterId());
    directory.forgetNewClusterDecision();
  }

  private CorruptionException foreign(NewClusterDecision decision, String owner) {
    return new CorruptionException(
        directory.root(),
        0,
        "a forced recovery was moving this directory from cluster %s to %s, but it belongs to %s"
            .formatted(decision.clusterId(), decision.newClusterId(), owner));
  }

  private void append(NodeStorage storage, long operatorEpoch) throws IOException {
    MemberId self = directory.member();
    byte[] alone = new ConfigurationEntry(Configuration.of(List.of(self)), operatorEpoch).encode();
    SnapshotMetadata snapshot = storage.newestSnapshot();
    long lastIndex = storage.restored().lastIndex();
    Optional<Entry> last =
        lastIndex > snapshot.index()
            ? Optional.of(storage.log().read(lastIndex, lastIndex, 0).getFirst())
            : Optional.empty();
    // Skip this step if an earlier attempt has appended both entries. The configuration alone does
    // not prove that, because the log of a cluster that was scaled down to one voter ends with the
    // same configuration, but without the settings entry before it.
    if (last.filter(entry -> isConfiguration(entry, alone)).isPresent()
        && lastIndex - 1 > snapshot.index()
        && isRules(storage.log().read(lastIndex - 1, lastIndex - 1, 0).getFirst())) {
      return;
    }
    HardState before = storage.restored().hardState();
    long lastTerm = last.map(Entry::term).orElse(snapshot.term());
    long logTimeMillis = last.map(Entry::logTimeMillis).orElse(snapshot.logTimeMillis());
    long term = Math.max(before.term(), lastTerm) + 1;
    long uncommitted = Math.max(0, lastIndex - Math.max(before.commit(), snapshot.index()));
    // The survivor of a recovery is a voter in its own log or snapshot. A restored member is not.
    boolean restored = last.isEmpty() && !snapshot.configuration().contains(self);
    storage.write(
        List.of(
            new PersistBatch(
                1,
                Optional.empty(),
                OptionalLong.empty(),
                List.of(
                    Entry.create(
                        lastIndex + 1,
                        term,
                        logTimeMillis,
                        Entry.Kind.FEATURE_LEVEL,
                        rules.encode(uncommitted, restored)),
                    Entry.create(
                        lastIndex + 2, term, logTimeMillis, Entry.Kind.CONFIGURATION, alone)),
                Optional.of(new HardState(term, Optional.of(self), before.commit())),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                OptionalLong.empty())));
  }

  private static boolean isConfiguration(Entry entry, byte[] payload) {
    return entry.kind() == Entry.Kind.CONFIGURATION
        && entry.payload().equals(ByteBuffer.wrap(payload));
  }

  private static boolean isRules(Entry entry) {
    return entry.kind() == Entry.Kind.FEATURE_LEVEL;
  }
}
