package sys.storage.harness.simulation.runs.standby;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import sys.storage.harness.simulation.runs.state.Replica;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * A cluster whose Raft is reduced to one log with a committed prefix. An extra state machine
 * executes each entry as soon as it is committed, so that the judge sees every state.
 */
final class Cluster implements AutoCloseable {

  /** Longer than a session lasts, so that sessions expire if a switch changes their clock. */
  private static final long MAX_AGE_MILLIS = TimeUnit.DAYS.toMillis(5);

  private final World world;
  private final int region;
  private final UUID id;
  private final Machine reference;
  private final ClusterJudge judge;
  private final long baseIndex;
  private final Replica.Backup first;
  private final List<Entry> log = new ArrayList<>();
  private final List<Committed> committed = new ArrayList<>();
  private final List<Member> members = new ArrayList<>();
  private final List<Instant> created = new ArrayList<>();
  private final List<Moment> moments = new ArrayList<>();
  private long logTimeOffsetMillis;
  private boolean rolledBack;
  private PromotionMode promotionMode = PromotionMode.AUTOMATIC;
  private boolean hasWrongPassword;
  private Member leader;
  private long term;
  private OptionalInt primaryRegion = OptionalInt.empty();
  private boolean closed;

  private record Committed(Execution execution, Version version, Moment moment) {}

  /** A member's snapshot, and the last write in it. */
  record Backup(Replica.Backup snapshot, Version version) {}

  /**
   * @param from empty for a new store
   * @param isRestored whether the data comes from a backup, and not from a volume
   */
  Cluster(
      World world,
      int region,
      Map<UUID, EpochRecord> epochs,
      Optional<Backup> from,
      boolean isRestored) {
    this.world = world;
    this.region = region;
    this.id = world.newId();
    this.reference = new Machine(world.settings());
    from.ifPresent(backup -> reference.replica().receive(backup.snapshot()));
    Version version = from.map(Backup::version).orElseGet(Version::new);
    this.judge = new ClusterJudge(world, id, epochs, reference.current(), version);
    SnapshotMetadata base = from.map(it -> it.snapshot().metadata()).orElse(SnapshotMetadata.NONE);
    this.baseIndex = base.index();
    this.term = base.term() + 1;
    long age = from.isPresent() ? base.logTimeMillis() : world.draws().between(0, MAX_AGE_MILLIS);
    this.logTimeOffsetMillis = age - TimeUnit.NANOSECONDS.toMillis(world.nanos());
    ReplicatedSettings settings =
        from.isPresent()
            ? ReplicatedSettings.ofNewCluster(world.settings(), world.wallNanos())
            : new ReplicatedSettings(FeatureLevel.HIGHEST, world.settings());
    append((isRestored ? settings.fromBackup() : settings).with(world.newSecret()));
    commit();
    this.first = reference.replica().backup();
    for (long left = world.draws().between(2, 3); left > 0; left--) {
      members.add(new Member(world, this, first));
    }
    this.leader = members.getFirst();
  }

  UUID id() {
    return id;
  }

  int region() {
    return region;
  }

  long term() {
    return term;
  }

  ClusterJudge judge() {
    return judge;
  }

  List<Member> members() {
    return members;
  }

  Member leader() {
    return leader;
  }

  Member anyMember() {
    return world.draws().pick(members);
  }

  /** The state after all committed entries. */
  KeyValueState state() {
    return reference.state();
  }

  Lineage lineage() {
    return state().lineage();
  }

  /** The region that this cluster's configured primary endpoints point to. */
  OptionalInt primaryRegion() {
    return primaryRegion;
  }

  void setPrimaryRegion(OptionalInt next) {
    primaryRegion = next;
  }

  PromotionMode promotionMode() {
    return promotionMode;
  }

  /** Whether other clusters refuse this cluster's calls. */
  boolean hasWrongPassword() {
    return hasWrongPassword;
  }

  void setAccess(PromotionMode mode, boolean wrongPassword) {
    promotionMode = mode;
    hasWrongPassword = wrongPassword;
  }

  /** Every state that the cluster has committed, including those that were rolled back. */
  List<Moment> moments() {
    return moments;
  }

  Moment newestMoment() {
    return committed.getLast().moment();
  }

  Instant created(long index) {
    return created.get(offset(index));
  }

  long lastIndex() {
    return baseIndex + log.size();
  }

  long commitIndex() {
    return baseIndex + committed.size();
  }

  Entry entry(long index) {
    return log.get(offset(index));
  }

  Execution execution(long index) {
    return committed.get(offset(index)).execution();
  }

  private int offset(long index) {
    return Math.toIntExact(index - baseIndex - 1);
  }

  Backup backup() {
    Replica.Backup snapshot = anyMember().takeSnapshot();
    return new Backup(snapshot, committed.get(offset(snapshot.metadata().index())).version());
  }

  void append(ReplicatedSettings rules) {
    append(Entry.Kind.FEATURE_LEVEL, rules.encode());
  }

  void append(StandbyCommand command) {
    append(Entry.Kind.COMMAND, StandbyCodec.encode(command));
  }

  void append(Entry.Kind kind, byte[] payload) {
    long logTimeMillis = logTimeOffsetMillis + TimeUnit.NANOSECONDS.toMillis(world.nanos());
    log.add(Entry.create(lastIndex() + 1, term, logTimeMillis, kind, payload));
    created.add(world.now());
  }

  /** Commits the whole log. A delayed proposal may find that the cluster no longer exists. */
  void commit() {
    while (!closed && commitIndex() < lastIndex()) {
      Entry entry = entry(commitIndex() + 1);
      Execution execution = reference.execute(entry);
      if (!rolledBack) {
        judge.committed(entry, execution, state());
      }
      Optional<Moment> parent =
          committed.isEmpty() ? Optional.empty() : Optional.of(newestMoment());
      moments.add(
          new Moment(parent, entry.index(), execution, created(entry.index()), world.now()));
      committed.add(new Committed(execution, judge.version(), moments.getLast()));
    }
  }

  void execute(StandbyCommand command) {
    append(command);
    commit();
  }

  /** The new leader may lack some entries that were not committed. */
  void elect() {
    truncate((int) world.draws().between(committed.size(), log.size()));
    leader = anyMember();
    term++;
    append(Entry.Kind.BLANK, new byte[0]);
  }

  private void truncate(int size) {
    log.subList(size, log.size()).clear();
    created.subList(size, created.size()).clear();
  }

  /**
   * Restores all volumes from an earlier snapshot. The cluster keeps its ID, and continues with the
   * term and the log time that it had then.
   */
  void rollBack(int lostEntries) {
    rolledBack = true;
    truncate(Math.max(1, committed.size() - lostEntries));
    committed.subList(log.size(), committed.size()).clear();
    reference.replica().restore(first, world.settings());
    log.subList(1, log.size()).forEach(reference::execute);
    members.forEach(member -> member.rollBack(first));
    term = log.getLast().term();
    logTimeOffsetMillis =
        log.getLast().logTimeMillis() - TimeUnit.NANOSECONDS.toMillis(world.nanos());
    elect();
    commit();
  }

  @Override
  public String toString() {
    return "cluster %s (%s in epoch %d, at revision %d)"
        .formatted(id, lineage().role(), lineage().epochs().number(), state().revision());
  }

  @Override
  public void close() {
    closed = true;
    members.forEach(Member::close);
    reference.close();
  }
}
