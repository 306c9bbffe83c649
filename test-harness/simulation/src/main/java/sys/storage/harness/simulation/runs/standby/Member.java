package sys.storage.harness.simulation.runs.standby;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.runs.state.Replica;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.admin.export.LogPageReader;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.StandbyReplicator;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * A member that lags and restarts, and that runs the real {@link StandbyReplicator} and {@link
 * Fencing}.
 */
final class Member implements LocalClusterAccess, LogPageReader.Log, AutoCloseable {

  private static final int MAX_PAGE_ENTRIES = 12;

  private final World world;
  private final Cluster cluster;
  private final Machine machine;

  /** The epochs whose owner this member has asked to hand over. */
  private final Set<UUID> asked = new HashSet<>();

  private Replica.Backup snapshot;
  private long compactedIndex;
  private Optional<StandbyReplicator> copier = Optional.empty();
  private boolean busy;

  /** The mode and the endpoints of the current step. */
  private PromotionMode mode = PromotionMode.AUTOMATIC;

  private boolean hasEndpoints;

  /** Whether the latest request for the log got an answer from a writable cluster of this epoch. */
  private boolean primaryAnswered;

  Member(World world, Cluster cluster, Replica.Backup first) {
    this.world = world;
    this.cluster = cluster;
    this.machine = new Machine(world.settings());
    this.snapshot = first;
    this.compactedIndex = first.metadata().index();
    machine.replica().receive(first);
  }

  /** Executes committed entries, or installs the leader's snapshot if the leader lacks them. */
  void advanceTo(long index) {
    Member leader = cluster.leader();
    if (state().appliedIndex() < leader.compactedIndex) {
      snapshot = leader.snapshot;
      compactedIndex = snapshot.metadata().index();
      machine.replica().receive(snapshot);
    }
    for (long next = state().appliedIndex() + 1; next <= index; next++) {
      Entry entry = cluster.entry(next);
      Execution own = machine.execute(entry);
      Execution expected = cluster.execution(next);
      world.require(
          own.equals(expected),
          "MembersAgree",
          () -> "%s gives %s and %s in %s".formatted(entry, own, expected, cluster));
    }
  }

  void catchUp() {
    advanceTo(cluster.commitIndex());
  }

  Replica.Backup takeSnapshot() {
    snapshot = machine.replica().backup();
    return snapshot;
  }

  void compactLog() {
    compactedIndex = takeSnapshot().metadata().index();
  }

  void rollBack(Replica.Backup first) {
    snapshot = first;
    compactedIndex = first.metadata().index();
    restart();
  }

  void restart() {
    stopCopying();
    machine.replica().restore(snapshot, world.settings());
    if (isLoadPart(cluster.entry(snapshot.metadata().index()))
        && cluster.lineage().role().copies()) {
      world.meet(Rare.STANDBY_RESTARTED_DURING_A_LOAD);
    }
  }

  private static boolean isLoadPart(Entry entry) {
    try {
      return StandbyCodec.isOne(entry)
          && StandbyCodec.decode(entry) instanceof StandbyCommand.LoadPart;
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Reads this member's log, including the entries that are not committed. */
  Optional<List<Entry>> readLog(long first, long last) {
    if (first <= compactedIndex) {
      return Optional.empty();
    }
    long pageEnd = first + world.draws().below(MAX_PAGE_ENTRIES);
    var entries = new ArrayList<Entry>();
    for (long at = first; at <= Math.min(pageEnd, Math.min(last, cluster.lastIndex())); at++) {
      entries.add(cluster.entry(at));
    }
    return Optional.of(entries);
  }

  Optional<Copying> copying() {
    return copier.map(StandbyReplicator::status);
  }

  /** One step of the member's thread for calls to another cluster. */
  void work() {
    if (busy) {
      return;
    }
    busy = true;
    try {
      step();
    } catch (IOException _) {
      // Fencing is tried again in the next step.
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    } finally {
      busy = false;
    }
  }

  private void step() throws IOException, InterruptedException {
    Lineage lineage = state().lineage();
    Optional<Link> link =
        cluster.primaryRegion().stream()
            .mapToObj(region -> new Link(world, cluster.region(), region))
            .findFirst();
    // A deposed leader may take a while to notice.
    boolean leads =
        cluster.leader().equals(this)
            || (copier.isPresent() && world.hasFaults() && world.draws().chance(0.8));
    if (lineage.role().copies() && leads) {
      copy(lineage, link);
      return;
    }
    stopCopying();
    if (lineage.mustFenceFormer() && link.isPresent()) {
      Fencing.fence(this, link.get());
      world.meet(Rare.STANDBY_FENCED_THE_FORMER_PRIMARY);
    }
  }

  private void copy(Lineage lineage, Optional<Link> link) throws InterruptedException {
    if (!cluster.leader().equals(this)) {
      world.meet(Rare.STANDBY_COPIED_ON_A_DEPOSED_LEADER);
    }
    StandbyReplicator running = copier.orElseGet(() -> new StandbyReplicator(this));
    copier = Optional.of(running);
    mode = cluster.promotionMode();
    hasEndpoints = link.isPresent();
    var _ = running.step(link.map(PrimaryClient.class::cast), mode);
    link.flatMap(Link::foundPrimary).ifPresent(found -> primaryAnswered = found);
    if (running.status().message().contains("is a former primary")) {
      world.meet(Rare.STANDBY_REFUSED_A_FORMER_PRIMARY);
    }
    UUID epoch = lineage.epochs().id();
    if (link.filter(Link::askedToHandOver).isPresent()) {
      asked.add(epoch);
    }
    if (lineage.role() == ClusterRole.PROMOTING
        && link.filter(Link::foundNothingNew).isPresent()
        && lineage.equals(state().lineage())
        && running.status().state().equals(Copying.FOLLOWING)) {
      world.require(
          asked.contains(epoch),
          "PrimariesAreAskedFirst",
          () -> cluster + " has caught up, but does not ask its primary to hand over");
    }
  }

  private void stopCopying() {
    copier.ifPresent(StandbyReplicator::close);
    copier = Optional.empty();
  }

  @Override
  public void execute(StandbyCommand command) throws IOException {
    if (command instanceof StandbyCommand.TakeOver) {
      checkTakeOver(state().lineage());
    }
    world.meanwhile();
    World.Fate fate = world.fate();
    if (fate == World.Fate.LATE || fate == World.Fate.DUPLICATED) {
      world.later(() -> cluster.execute(command));
    }
    switch (fate) {
      case DELIVERED, DUPLICATED -> {
        cluster.execute(command);
        world.meanwhile();
        catchUp();
      }
      case ANSWER_LOST -> {
        cluster.append(command);
        throw new IOException("the outcome of the proposal is unknown");
      }
      case LOST, LATE -> throw new IOException("the proposal has timed out");
    }
  }

  private void checkTakeOver(Lineage lineage) {
    boolean overrules =
        lineage.position().filter(it -> it.index() != ReplicationPosition.UNKNOWN).isPresent()
            && !lineage.successor().equals(Optional.of(id()));
    boolean mayOverrule =
        switch (mode) {
          case PLANNED -> false;
          case AUTOMATIC -> !hasEndpoints || !primaryAnswered;
          case FORCED -> true;
        };
    world.require(
        !overrules || mayOverrule,
        "PrimariesAreNotOverruled",
        () -> "%s takes over without a hand-over in the mode %s".formatted(cluster, mode));
  }

  @Override
  public UUID clusterId() {
    return id();
  }

  @Override
  public long appliedIndex() {
    return state().appliedIndex();
  }

  @Override
  public SnapshotMetadata newestSnapshot() {
    return snapshot.metadata();
  }

  @Override
  public Optional<List<Entry>> read(long first, long last, int maxBytes) {
    return readLog(first, last);
  }

  @Override
  public Instant created(Entry entry) {
    return cluster.created(entry.index());
  }

  @Override
  public UUID id() {
    return cluster.id();
  }

  @Override
  public KeyValueState state() {
    return machine.state();
  }

  @Override
  public boolean supports(int featureLevel) {
    return true;
  }

  @Override
  public long memoryLimitBytes() {
    return Long.MAX_VALUE;
  }

  @Override
  public long nanos() {
    return world.nanos();
  }

  @Override
  public long wallNanos() {
    return world.wallNanos();
  }

  @Override
  public UUID newId() {
    return world.newId();
  }

  @Override
  public void close() {
    stopCopying();
    machine.close();
  }
}
