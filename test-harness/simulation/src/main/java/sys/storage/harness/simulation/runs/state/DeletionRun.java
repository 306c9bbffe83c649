package sys.storage.harness.simulation.runs.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * Members with different room for history delete directories and leases of every size. The
 * invariants:
 *
 * <ul>
 *   <li>DeletionsAreWhole: a deletion takes one revision, and leaves the keys of a model.
 *   <li>StatesAgree: a member that omits a deletion from its history has the same reply and state.
 *   <li>WatchesSurviveDeletions: a reader gets each change of its directory. It may be told of a
 *       compaction instead only if keys of that directory were deleted.
 *   <li>SnapshotsAreWhole: a snapshot that is being written during a deletion has all keys, or
 *       fails.
 * </ul>
 */
final class DeletionRun {

  private static final int STEPS = 120;
  private static final List<String> DIRECTORIES = List.of("a/", "b/", "c/");
  private static final int KEYS_PER_DIRECTORY = 20;
  private static final HistoryLimits HISTORY = new HistoryLimits(50, 200);
  private static final long LEASE = 7;
  private static final double HUGE_SHARE = 0.1;

  /** Values of 1 MiB, which together exceed what a command may return. */
  private static final int HUGE_VALUES = 17;

  private final long seed;
  private final Draws draws;
  private final List<Replica> replicas = new ArrayList<>();

  /** The lease of each key. */
  private final NavigableMap<String, Long> keys = new TreeMap<>();

  DeletionRun(long seed) {
    this.seed = seed;
    this.draws = Choices.of(seed).of("deletions");
  }

  void run() {
    try {
      replicas.add(new Replica(HISTORY));
      replicas.add(new Replica(HISTORY, new HistoryPins.Limits(500, Long.MAX_VALUE)));
      replicas.add(
          new Replica(
              HISTORY,
              StandbyStorage.inMemory(_ -> {}),
              new HistoryPins.Limits(700, Long.MAX_VALUE),
              new HistoryRetention(Duration.ofMinutes(1), 3_000, Long.MAX_VALUE)));
      apply(
          Entry.Kind.FEATURE_LEVEL, new ReplicatedSettings(FeatureLevel.HIGHEST, HISTORY).encode());
      grant();
      for (int i = 0; i < STEPS; i++) {
        step();
      }
      if (draws.chance(HUGE_SHARE)) {
        deleteHuge();
      }
    } finally {
      replicas.forEach(Replica::close);
    }
  }

  private void step() {
    String directory = draws.pick(DIRECTORIES);
    switch (draws.below(30)) {
      case 0 -> besideSnapshot(() -> deleteDirectory(directory));
      case 1 -> besideSnapshot(this::revoke);
      case 2 -> besideSnapshot(this::replaceInTransaction);
      case 3 -> {
        Replica replica = draws.pick(replicas);
        replica.restore(replica.backup(), HISTORY);
      }
      default -> {
        // The lease's keys lie on both sides of a directory that has none of them.
        long lease = directory.equals("b/") || draws.chance(0.3) ? 0 : LEASE;
        String key = directory + draws.below(KEYS_PER_DIRECTORY);
        keys.put(key, lease);
        execute(Kind.PUT, put(key, lease, draws.below(20)), List.of(key), List.of());
      }
    }
  }

  private void deleteHuge() {
    for (int i = 0; i < HUGE_VALUES; i++) {
      keys.put("a/" + i, LEASE);
      apply(Entry.Kind.COMMAND, EtcdCommand.encode(Kind.PUT, put("a/" + i, LEASE, 1 << 20)));
    }
    draws
        .<Runnable>pick(
            List.of(this::revoke, this::replaceInTransaction, () -> deleteDirectory("a/")))
        .run();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static PutRequest put(String key, long lease, int size) {
    return PutRequest.newBuilder()
        .setKey(bytes(key))
        .setLease(lease)
        .setValue(ByteString.copyFrom(new byte[size]))
        .build();
  }

  private static DeleteRangeRequest deletion(String directory) {
    return DeleteRangeRequest.newBuilder()
        .setKey(bytes(directory))
        .setRangeEnd(bytes(directory.replace('/', '0')))
        .build();
  }

  private List<String> remove(Predicate<String> deleted) {
    List<String> removed = keys.keySet().stream().filter(deleted).toList();
    removed.forEach(keys::remove);
    return removed;
  }

  private void grant() {
    apply(
        Entry.Kind.COMMAND,
        EtcdCommand.encode(
            Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(10).build()));
  }

  private void deleteDirectory(String directory) {
    execute(
        Kind.DELETE_RANGE,
        deletion(directory),
        List.of(),
        remove(key -> key.startsWith(directory)));
  }

  private void revoke() {
    execute(
        Kind.LEASE_REVOKE,
        LeaseRevokeRequest.newBuilder().setID(LEASE).build(),
        List.of(),
        remove(key -> Objects.equals(keys.get(key), LEASE)));
    grant();
  }

  /** Also lists the deleted keys as of the revision before, which all members must answer alike. */
  private void replaceInTransaction() {
    var former =
        RangeRequest.newBuilder()
            .setKey(bytes("a/"))
            .setRangeEnd(bytes("a0"))
            .setKeysOnly(true)
            .setRevision(EtcdRevisions.toEtcd(replicas.getFirst().state().revision()));
    var txn =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(deletion("a/")))
            .addSuccess(RequestOp.newBuilder().setRequestPut(put("b/0", 0, 1)))
            .addSuccess(RequestOp.newBuilder().setRequestRange(former));
    keys.put("b/0", 0L);
    execute(Kind.TXN, txn.build(), List.of("b/0"), remove(key -> key.startsWith("a/")));
  }

  private void besideSnapshot(Runnable deletion) {
    var body = new ByteArrayOutputStream();
    try (StateMachine.Capture capture = draws.pick(replicas).state().capture();
        var loaded = new Replica(HISTORY)) {
      deletion.run();
      capture.writeTo(new DataOutputStream(body));
      loaded.receive(new Replica.Backup(capture.metadata(), body.toByteArray()));
      require(
          capture.hash().equals(Optional.of(loaded.state().hash())),
          "SnapshotsAreWhole",
          "a snapshot lacks the keys that were deleted while it was written");
    } catch (IOException _) {
      // The member takes another snapshot.
    }
  }

  private void execute(Kind kind, MessageLite request, List<String> written, List<String> deleted) {
    long before = replicas.getFirst().state().revision();
    List<HistoryPins.Pin> pins =
        replicas.stream().map(it -> it.state().pinChanges(OptionalLong.empty())).toList();
    apply(Entry.Kind.COMMAND, EtcdCommand.encode(kind, request));
    List<String> changed = Stream.concat(deleted.stream(), written.stream()).toList();
    for (int member = 0; member < replicas.size(); member++) {
      KeyValueState state = replicas.get(member).state();
      require(
          state.revision() == before + (changed.isEmpty() ? 0 : 1) && state.size() == keys.size(),
          "DeletionsAreWhole",
          "%s of %d keys leaves %d of %d"
              .formatted(kind, changed.size(), state.size(), keys.size()));
      try (HistoryPins.Pin pin = pins.get(member)) {
        for (String directory : DIRECTORIES) {
          Predicate<String> inside = key -> key.startsWith(directory);
          Optional<List<String>> seen = read(state, directory, before + 1, pin);
          require(
              seen.map(changed.stream().filter(inside).toList()::equals)
                  .orElseGet(() -> deleted.stream().anyMatch(inside)),
              "WatchesSurviveDeletions",
              "the reader of %s gets %s for %s".formatted(directory, seen, changed));
        }
      }
    }
  }

  /** Returns the changed keys, or empty if they are compacted. */
  private static Optional<List<String>> read(
      KeyValueState state, String directory, long from, HistoryPins.Pin pin) {
    return state.changes(
                KeyRange.withPrefix(Key.of(directory)),
                ChangePosition.startOf(from),
                Integer.MAX_VALUE,
                false,
                pin)
            instanceof ChangesResult.Events batch
        ? Optional.of(batch.events().stream().map(it -> it.key().toString()).toList())
        : Optional.empty();
  }

  private void apply(Entry.Kind kind, byte[] payload) {
    long index = replicas.getFirst().state().appliedIndex() + 1;
    Entry entry = Entry.create(index, 1, index, kind, payload);
    long outcomes =
        replicas.stream()
            .map(it -> List.of(ByteString.copyFrom(it.execute(entry)), it.state().hash()))
            .distinct()
            .count();
    require(outcomes == 1, "StatesAgree", "another reply or state after " + entry);
  }

  private void require(boolean holds, String invariant, String text) {
    if (!holds) {
      throw new Violation(invariant, "seed " + seed + " of deletions: " + text);
    }
  }
}
