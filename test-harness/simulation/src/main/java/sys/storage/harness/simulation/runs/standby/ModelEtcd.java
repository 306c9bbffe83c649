package sys.storage.harness.simulation.runs.standby;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.engine.standby.etcd.EtcdRelease;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.ImportedState;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;

/** An etcd cluster as one linearizable store, which remembers its keys at every revision. */
final class ModelEtcd {
  private static final int KEYS = 8;

  /** The number of lease IDs. It is small, so that a revoked ID soon returns with another TTL. */
  private static final int LEASE_IDS = 4;

  private static final String LONG_KEY = "k".repeat(Key.MAX_BYTES + 1);

  final long id;
  final SortedMap<Long, Long> leases = new TreeMap<>();
  final NavigableSet<Long> alarms = new TreeSet<>();
  long authRevision = 2;
  long index = 1;
  EtcdRelease release = new EtcdRelease(3, 6, 0);
  long roomBytes = Long.MAX_VALUE;

  /** Whether a network partition separates etcd from the members. */
  boolean cutOff;

  /** Whether a NOSPACE alarm has come and gone, which before 3.6 ends the effect of the others. */
  boolean alarmsDisplaced;

  long compacted;
  boolean running = true;

  /** Whether the endpoint now leads to the members, so that only the advertised URL leads here. */
  boolean endpointMoved;

  private final Draws draws;
  private final List<SortedMap<String, KeyValue>> keys = new ArrayList<>();
  private final List<List<Event>> events = new ArrayList<>();

  ModelEtcd(Draws draws) {
    this.draws = draws;
    this.id = draws.nextLong();
    keys.add(new TreeMap<>());
    events.add(List.of());
  }

  long revision() {
    return keys.size();
  }

  List<KeyValue> keysAt(long revision) {
    return List.copyOf(keys.get((int) revision - 1).values());
  }

  List<Event> eventsOf(long revision) {
    return events.get((int) revision - 1);
  }

  boolean acceptsWrites() {
    return running && !refusesWrites();
  }

  boolean refusesWrites() {
    return !alarms.isEmpty() && !alarmsDisplaced;
  }

  void raise(long alarm) {
    alarmsDisplaced &= !alarms.isEmpty();
    alarms.add(alarm);
  }

  /** Goes back to an earlier revision, with a new log. */
  void restore(long revision) {
    keys.subList((int) revision, keys.size()).clear();
    events.subList((int) revision, events.size()).clear();
    compacted = Math.min(compacted, revision);
    index = 0;
  }

  /** Writes one key, and leaves the others alone. */
  void putHeartbeat() {
    commit(List.of(put("heartbeat", 0)));
  }

  /** Executes a random request of a client, unless writes are stopped. */
  void write() {
    if (!acceptsWrites()) {
      return;
    }
    long lease = draws.between(1, LEASE_IDS);
    String key = "k" + draws.below(KEYS);
    switch (draws.below(8)) {
      case 0, 1 -> leases.putIfAbsent(lease, draws.between(5, 100));
      case 2 -> {
        leases.remove(lease);
        delete(it -> it.getLease() == lease);
      }
      case 3 -> delete(it -> it.getKey().toStringUtf8().compareTo(key) >= 0);
      case 4 -> commit(List.of(put(key, 0), put("a", 0)));
      default -> commit(List.of(put(key, leases.containsKey(lease) ? lease : 0)));
    }
  }

  void putLongKey() {
    if (acceptsWrites()) {
      commit(List.of(put(LONG_KEY, 0)));
    }
  }

  private Event put(String key, long lease) {
    long next = revision() + 1;
    KeyValue before =
        keys.getLast().getOrDefault(key, KeyValue.newBuilder().setCreateRevision(next).build());
    return Event.newBuilder()
        .setKv(
            before.toBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8("v" + draws.nextLong()))
                .setModRevision(next)
                .setVersion(before.getVersion() + 1)
                .setLease(lease))
        .build();
  }

  private void delete(Predicate<KeyValue> chosen) {
    commit(
        keysAt(revision()).stream()
            .filter(chosen)
            .map(it -> KeyValue.newBuilder().setKey(it.getKey()).setModRevision(revision() + 1))
            .map(it -> Event.newBuilder().setType(Event.EventType.DELETE).setKv(it).build())
            .toList());
  }

  private void commit(List<Event> changes) {
    if (changes.isEmpty()) {
      return;
    }
    var next = new TreeMap<>(keys.getLast());
    for (Event change : changes) {
      if (change.getType() == Event.EventType.DELETE) {
        next.remove(change.getKv().getKey().toStringUtf8());
      } else {
        next.put(change.getKv().getKey().toStringUtf8(), change.getKv());
      }
    }
    keys.add(next);
    index++;
    events.add(changes);
  }

  /** The only user's password changes with each revision of the accounts. */
  Accounts accounts() {
    var user = new User(Optional.of("hash " + authRevision), new TreeSet<>(), authRevision);
    return new Accounts(
        true, authRevision, ByteString.EMPTY, new TreeMap<>(Map.of("app", user)), new TreeMap<>());
  }

  /** Returns what the conversion of a snapshot file would give. */
  byte[] snapshot() throws IOException {
    if (keys.getLast().containsKey(LONG_KEY)) {
      throw new DataTooLarge("a key is too long");
    }
    var body = new ByteArrayOutputStream();
    new ImportedState(EtcdRevisions.fromEtcd(revision()), accounts(), leases, this::addKeys)
        .writeTo(new DataOutputStream(body), EtcdSource.of(id));
    return body.toByteArray();
  }

  private void addKeys(ImportedState.Sink sink) throws IOException {
    for (KeyValue it : keysAt(revision())) {
      sink.add(
          new sys.storage.raft.engine.state.command.KeyValue(
              Key.of(it.getKey().toStringUtf8()),
              Value.of(it.getValue().toStringUtf8()),
              EtcdRevisions.fromEtcd(it.getCreateRevision()),
              EtcdRevisions.fromEtcd(it.getModRevision()),
              it.getVersion(),
              it.getLease()));
    }
  }
}
