package sys.storage.harness.simulation.standby;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import sys.storage.harness.simulation.state.Replica;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.ReplicatedSettings;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.state.lineage.StandbyCodec;
import sys.storage.raft.node.state.lineage.StandbyCommand;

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
  private final long logTimeOffsetMillis;
  private final List<Entry> log = new ArrayList<>();
  private final List<Committed> committed = new ArrayList<>();
  private final List<Member> members = new ArrayList<>();
  private Member leader;
  private long term;
  private OptionalInt primaryRegion = OptionalInt.empty();
  private boolean closed;

  private record Committed(Execution execution, Version version) {}

  /** A member's snapshot, and the last write in it. */
  record Backup(Replica.Backup snapshot, Version version) {}

  /**
   * @param from empty for a new store
   */
  Cluster(World world, int region, Map<UUID, EpochRecord> epochs, Optional<Backup> from) {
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
    append(
        from.isPresent()
            ? ReplicatedSettings.ofNewCluster(world.settings(), world.wallNanos())
            : new ReplicatedSettings(KeyValueState.HIGHEST_FEATURE_LEVEL, world.settings()));
    commit();
    Replica.Backup first = reference.replica().backup();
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
  }

  /** Commits the whole log. A delayed proposal may find that the cluster no longer exists. */
  void commit() {
    while (!closed && commitIndex() < lastIndex()) {
      Entry entry = entry(commitIndex() + 1);
      Execution execution = reference.execute(entry);
      judge.committed(entry, execution, state());
      committed.add(new Committed(execution, judge.version()));
    }
  }

  void execute(StandbyCommand command) {
    append(command);
    commit();
  }

  /** The new leader may lack some entries that were not committed. */
  void elect() {
    log.subList((int) world.draws().between(committed.size(), log.size()), log.size()).clear();
    leader = anyMember();
    term++;
    append(Entry.Kind.BLANK, new byte[0]);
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
