package sys.storage.raft.engine.state.execution;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.StandbyStatus.Promotion;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.PartialPrimarySnapshot;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.ClusterRoleState;
import sys.storage.raft.engine.state.standby.lineage.Epoch;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * Executes the entries of a cluster's own log. The cluster's role decides whether an entry may
 * change the data. Not thread-safe.
 */
public final class EntryExecutor implements AutoCloseable {

  private static final byte[] NO_REPLY = {};

  private final StoredData data;
  private final PartialPrimarySnapshot arriving;
  private final StandbyCopyExecutor copies;
  private final EtcdCopyExecutor etcdCopies;
  private Lineage lineage = Lineage.NONE;
  private ClusterSecret secret = ClusterSecret.NONE;

  public EntryExecutor(StoredData data, StandbyStorage storage) {
    this.data = data;
    this.arriving = new PartialPrimarySnapshot(storage);
    this.etcdCopies = new EtcdCopyExecutor(data, arriving);
    this.copies = new StandbyCopyExecutor(data, arriving, storage, etcdCopies);
  }

  public Lineage lineage() {
    return lineage;
  }

  public ClusterSecret secret() {
    return secret;
  }

  public Optional<PartialPrimarySnapshot.Parts> arriving() {
    return arriving.parts();
  }

  /** Replaces the whole state with one of this cluster's own snapshots. */
  public void restore(DataInputStream body) throws IOException {
    SnapshotBody.Head head = data.replace(body);
    lineage = head.lineage();
    etcdCopies.holdHistory(lineage);
    secret = head.secret();
    arriving.close();
    if (head.version() >= SnapshotBody.WITH_LINEAGE) {
      arriving.read(body);
    }
  }

  /**
   * Executes an entry, and returns the encoded reply.
   *
   * @throws IOException when a standby's files cannot be used; the member must then stop
   */
  public byte[] execute(Entry entry) throws IOException {
    switch (entry.kind()) {
      case COMMAND -> {
        if (Formerly.NO_STANDBY_COMMANDS.holdsAt(data.sessions().level())
            || !StandbyCodec.isOne(entry)) {
          return lineage.standing().acceptsWrites()
              ? data.execute(entry, clockAt(entry))
              : StandbyCodec.readOnlyReply();
        }
        boolean acceptedWrites = lineage.standing().acceptsWrites();
        lineage = after(StandbyCodec.decode(entry), entry);
        if (!acceptedWrites && lineage.standing().acceptsWrites()) {
          data.keyspace().leases().silence().forget();
        }
        etcdCopies.holdHistory(lineage);
        if (!lineage.role().copies()) {
          arriving.close();
        }
      }
      case FEATURE_LEVEL -> apply(ReplicatedSettings.decode(entry.payload()), entry);
      case BLANK, CONFIGURATION -> {}
    }
    return NO_REPLY;
  }

  private long clockAt(Entry entry) {
    return entry.logTimeMillis() + lineage.epochs().clockOffsetMillis();
  }

  private long copiedClockAt(Entry entry) {
    return lineage.position().map(ReplicationPosition::clockMillis).orElse(clockAt(entry));
  }

  /**
   * Applies the settings of a feature level entry in this cluster's own log, provided that the
   * cluster accepts writes. A standby uses the settings from the primary's log instead, because
   * otherwise the two clusters would compact their histories differently.
   */
  private void apply(ReplicatedSettings rules, Entry entry) {
    boolean newCluster = rules.usedRevisions() > 0;
    if (newCluster || rules.secret().exists()) {
      secret = rules.secret();
    }
    if (rules.restored() && lineage.role() == ClusterRole.FENCED) {
      // Only the original cluster was fenced. A cluster that is recovered from its volumes stays
      // fenced, because it has the same clients.
      lineage = lineage.with(ClusterRoleState.primary(lineage.standing().version() + 1));
    }
    if (lineage.standing().acceptsWrites()) {
      // The uncommitted entries do not count as shared with the previous epoch, because a standby
      // may have different writes at their revisions (rule 29 in docs/internals/protocol.md).
      long revision = Math.max(0, data.keyspace().revision() - rules.uncommitted());
      data.apply(rules);
      if (newCluster && !lineage.epochs().isEmpty()) {
        branch(new UUID(rules.usedRevisions(), entry.index()), revision, entry);
      }
    } else if (newCluster) {
      // This cluster was restored or recovered, so its log may differ from what it had copied from
      // the primary. Marking the position as unknown makes it load the primary's snapshot.
      var lost =
          new ReplicationPosition(
              ReplicationPosition.UNKNOWN, ClusterRoleState.primary(0), copiedClockAt(entry), 0);
      Lineage reset = lineage.copying(lineage.epochs(), lost);
      lineage = lineage.ownsEpoch() ? reset : unsealed(reset);
    }
  }

  /**
   * Starts a new epoch for a cluster that was restored or recovered from a primary's data. The
   * epoch number does not increase, so that a standby which was promoted meanwhile can still fence
   * this cluster.
   */
  private void branch(UUID id, long revision, Entry entry) {
    EpochHistory epochs = lineage.epochs();
    long version = lineage.standing().version();
    var next =
        new Epoch(
            epochs.number(),
            id,
            false,
            revision,
            entry.index(),
            version,
            clockAt(entry),
            epochs.clockOffsetMillis());
    lineage = lineage.owning(epochs.then(next), version);
  }

  private Lineage after(StandbyCommand command, Entry entry) throws IOException {
    ClusterRoleState standing = lineage.standing();
    return switch (command) {
      case StandbyCommand.RoleChange change -> {
        ClusterRoleState next = standing.after(change);
        yield next.equals(standing)
            ? lineage
            : EtcdCopyExecutor.afterRoleChange(unsealed(lineage.with(next)));
      }
      case StandbyCommand.HandOver handOver ->
          lineage.ownsEpoch() ? lineage.with(standing.after(handOver, lineage.epochs())) : lineage;
      case StandbyCommand.TakeOver takeOver ->
          standing.awaits(takeOver) ? takeOver(takeOver, entry) : lineage;
      case StandbyCommand.FormerFenced(UUID epoch) -> formerFenced(epoch);
      case StandbyCommand.StandbySeen(UUID firstEpoch) -> standbySeen(firstEpoch, entry);
      case StandbyCommand.StandbyCalled(UUID standby) ->
          standing.acceptsWrites() && lineage.isSource()
              ? lineage
                  .seenIn(entry.term())
                  .with(lineage.standbys().calledIn(standby, entry.term()))
              : lineage;
      case StandbyCommand.Copying copying ->
          standing.role().copies() ? copies.execute(copying, lineage) : lineage;
      case StandbyCommand.RecordEtcdFindings findings -> etcdCopies.record(findings, lineage);
      case StandbyCommand.OfEtcd ofEtcd ->
          lineage.canExtendEtcdCopy() ? afterEtcd(ofEtcd, entry) : lineage;
    };
  }

  /** Carries the etcd over to a changed lineage, and invalidates its seal and pending commands. */
  private Lineage unsealed(Lineage changed) {
    return lineage.etcd().map(source -> changed.with(source.next())).orElse(changed);
  }

  private Lineage afterEtcd(StandbyCommand.OfEtcd command, Entry entry) throws IOException {
    EtcdSource source = lineage.etcd().orElseThrow();
    if (command.version() != source.version()) {
      return lineage;
    }
    return switch (command) {
      case StandbyCommand.CopyEtcd copy -> etcdCopies.copy(copy, lineage, clockAt(entry));
      case StandbyCommand.CopyEtcdParts copy -> etcdCopies.copy(copy, lineage, clockAt(entry));
      case StandbyCommand.SealEtcd seal ->
          lineage.role() == ClusterRole.PROMOTING
                  && seal.roleVersion() == lineage.standing().version()
              ? lineage.with(source.seal(seal.memberUrls()))
              : lineage;
      case StandbyCommand.TakeOverEtcd takeOver ->
          source.sealed()
              ? takeOverFromEtcd(takeOver.epoch(), data.keyspace().revision(), entry)
              : lineage;
    };
  }

  /**
   * Starts the epoch after etcd's. An etcd knows no hand-over, so no former primary has to be
   * fenced.
   */
  private Lineage takeOverFromEtcd(UUID epoch, long revision, Entry entry) {
    boolean lossless = lineage.isSealed();
    if (!lossless) {
      // etcd has deleted the keys of these leases in revisions that this cluster will never get.
      data.keyspace().leases().grantMissing();
    }
    Lineage primary = startEpoch(lineage.epochs().number() + 1, epoch, lossless, revision, entry);
    return unsealed(primary).with(new Promotion(revision, lossless, true));
  }

  private Lineage startEpoch(long number, UUID id, boolean lossless, long revision, Entry entry) {
    long version = lineage.standing().version() + 1;
    long clock = copiedClockAt(entry);
    var next =
        new Epoch(
            number,
            id,
            lossless,
            revision,
            entry.index(),
            version,
            clock,
            clock - entry.logTimeMillis());
    return lineage.owning(lineage.epochs().then(next), version);
  }

  private Lineage takeOver(StandbyCommand.TakeOver takeOver, Entry entry) {
    long revision = data.keyspace().revision();
    if (lineage.ownsEpoch() && !lineage.standing().hasEnded()) {
      Lineage resumed = lineage.with(lineage.standing().after(takeOver));
      boolean neverLoaded = revision == 0 && lineage.epochs().isEmpty();
      return neverLoaded || resumed.mustFenceFormer()
          ? resumed
          : resumed.with(new Promotion(revision, true, true));
    }
    boolean lossless =
        lineage.isSealed() || lineage.successor().equals(Optional.of(takeOver.cluster()));
    if (!lossless) {
      data.skipRevisions(takeOver.wallNanos());
    }
    if (lineage.etcd().isPresent() && !lineage.ownsEpoch()) {
      return takeOverFromEtcd(takeOver.epoch(), revision, entry);
    }
    // If the primary has handed over to another standby, that standby uses the next epoch number.
    // This cluster then skips that number, because it needs a higher one to fence the other standby
    // (rule 28 in docs/internals/protocol.md).
    long number =
        lineage.epochs().number() + (!lossless && lineage.successor().isPresent() ? 2 : 1);
    Lineage primary = startEpoch(number, takeOver.epoch(), lossless, revision, entry);
    // A cluster that was restored from a standby's backup must never fence the real primary.
    boolean restored =
        !takeOver.hasAccess()
            && lineage
                .position()
                .filter(it -> it.index() == ReplicationPosition.UNKNOWN)
                .isPresent();
    return restored ? primary : primary.with(new Promotion(revision, lossless, lossless));
  }

  private Lineage formerFenced(UUID epoch) {
    return lineage
        .promotion()
        .filter(_ -> epoch.equals(lineage.epochs().id()))
        .map(it -> lineage.with(new Promotion(it.revision(), it.lossless(), true)))
        .orElse(lineage);
  }

  private Lineage standbySeen(UUID firstEpoch, Entry entry) {
    if (!lineage.standing().acceptsWrites()) {
      return lineage;
    }
    if (!lineage.epochs().isEmpty()) {
      return lineage.seenIn(entry.term());
    }
    long version = lineage.standing().version();
    var first = new Epoch(1, firstEpoch, false, 0, entry.index(), version, clockAt(entry), 0);
    return lineage.owning(EpochHistory.NONE.then(first), version).seenIn(entry.term());
  }

  @Override
  public void close() {
    arriving.close();
    data.close();
  }
}
