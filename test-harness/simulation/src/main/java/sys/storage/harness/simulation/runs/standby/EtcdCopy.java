package sys.storage.harness.simulation.runs.standby;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;

/** The log of a cluster that follows an etcd. It checks the state after each entry. */
final class EtcdCopy implements AutoCloseable {
  final UUID id;
  final List<Entry> log = new ArrayList<>();
  boolean forced;
  boolean riskAccepted;
  long damagedRevision;

  /** Whether etcd has been restored, so that the copy no longer matches it. */
  boolean etcdRestored;

  /**
   * The first revision of the accounts that was written under an alarm, and that no person has
   * checked.
   */
  long uncheckedAccounts = Long.MAX_VALUE;

  private final World world;
  private final ModelEtcd etcd;
  private final Machine reference;
  final boolean getsDamaged;
  private final List<StandbyCommand> batches = new ArrayList<>();

  EtcdCopy(World world, ModelEtcd etcd) {
    this.world = world;
    this.etcd = etcd;
    this.id = world.newId();
    this.reference = new Machine(world.settings());
    this.getsDamaged = world.draws().chance(0.2);
    append(
        Entry.Kind.FEATURE_LEVEL,
        new ReplicatedSettings(FeatureLevel.HIGHEST, world.settings())
            .with(world.newSecret())
            .encode());
    follow();
  }

  Lineage lineage() {
    return reference.state().lineage();
  }

  boolean isPrimary() {
    return lineage().standing().acceptsWrites();
  }

  void follow() {
    execute(new StandbyCommand.Follow(lineage().standing().version()));
  }

  void promote() {
    execute(new StandbyCommand.Promote(lineage().standing().version()));
  }

  /** In some runs, values are copied wrongly before a switch, whose comparison must notice. */
  Event perhapsDamaged(Event event) {
    return getsDamaged
            && (lineage().standing().version() == 1
                || event.getKv().getModRevision() == damagedRevision)
        ? event.toBuilder().setKv(event.getKv().toBuilder().clearValue()).build()
        : event;
  }

  void execute(StandbyCommand command) {
    if (command instanceof StandbyCommand.CopyEtcd batch) {
      batches.add(batch);
    } else if (command instanceof StandbyCommand.SealEtcd && !batches.isEmpty()) {
      // A delayed duplicate does the most harm between the last check and the seal.
      execute(world.draws().pick(batches));
    }
    boolean wasPrimary = isPrimary();
    append(Entry.Kind.COMMAND, StandbyCodec.encode(command));
    world.require(
        reference.state().rights().accounts().revision() < uncheckedAccounts,
        "ChangedAccountsNeedAPerson",
        () -> "the cluster has loaded accounts that changed under its alarm");
    if (!wasPrimary && isPrimary()) {
      checkTakeOver();
    } else if (!isPrimary() && !getsDamaged && !etcdRestored) {
      world.require(
          keys().equals(etcd.keysAt(revision())),
          "CopiesMatchEtcd",
          () -> "the keys differ at revision " + revision());
    }
  }

  private void append(Entry.Kind kind, byte[] payload) {
    log.add(
        Entry.create(
            log.size() + 1L, 1, TimeUnit.NANOSECONDS.toMillis(world.nanos()), kind, payload));
    var _ = reference.execute(log.getLast());
  }

  private boolean claimsNoLoss() {
    return lineage().etcd().isPresent()
        && lineage().promotion().filter(it -> it.lossless()).isPresent();
  }

  private void checkTakeOver() {
    checkThatEtcdIsStopped();
    world.require(
        claimsNoLoss() ? isUpToDate() && keys().equals(etcd.keysAt(revision())) : forced,
        "SwitchesLoseNothing",
        () ->
            "the cluster took over at revision %d with the leases %s, and etcd is at %d with %s"
                .formatted(revision(), reference.state().leases(), etcd.revision(), etcd.leases));
  }

  void checkThatEtcdIsStopped() {
    world.require(
        !(lineage().isSealed() || claimsNoLoss()) || etcd.refusesWrites(),
        "OneStoreAcceptsWrites",
        () -> "etcd obeys no alarm, although the cluster relies on one: " + lineage());
  }

  boolean isUpToDate() {
    KeyValueState state = reference.state();
    return revision() == etcd.revision()
        && state.leases().equals(etcd.leases)
        && state.rights().accounts().users().equals(etcd.accounts().users());
  }

  private long revision() {
    return EtcdRevisions.toEtcd(reference.state().revision());
  }

  List<KeyValue> keys() {
    try (PinnedRevision newest =
        EtcdRangeReader.found(reference.state().pin(OptionalLong.empty()))) {
      return newest.read(KeyRange.ALL, Optional.empty(), Values.NEEDED).items().stream()
          .map(EtcdRangeReader::message)
          .toList();
    } catch (EtcdFailure impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public void close() {
    reference.close();
  }
}
