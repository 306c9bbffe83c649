package sys.storage.harness.simulation.runs.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** A growing log and the effect of each write, computed by a model instead of the product. */
final class WatchedLog {

  private static final int KEYS = 5;
  private static final int LONGEST_VALUE = 120;
  private static final long ENOUGH_BYTES = 1 << 20;

  private final Draws draws;
  private final HistoryLimits history;
  private final List<Entry> entries = new ArrayList<>();
  private final SortedMap<String, String> values = new TreeMap<>();
  private final Writes writes = new Writes();
  private long written;

  /** The current revision. As in etcd, an empty store is at revision 1. */
  private long revision = 1;

  WatchedLog(Draws draws) {
    this.draws = draws;
    this.history = new HistoryLimits(draws.between(5, 60), ENOUGH_BYTES);
    append(
        Entry.Kind.FEATURE_LEVEL,
        new ReplicatedSettings(FeatureLevel.REPLICATED_SETTINGS.number(), history).encode());
  }

  HistoryLimits history() {
    return history;
  }

  Writes writes() {
    return writes;
  }

  /** The newest revision. */
  long revision() {
    return revision;
  }

  /** Index of the last entry. */
  long end() {
    return entries.size();
  }

  /**
   * @param index the 1-based log index
   */
  Entry entry(long index) {
    return entries.get((int) index - 1);
  }

  private void append(Entry.Kind kind, byte[] payload) {
    long index = end() + 1;
    entries.add(Entry.create(index, 1, index, kind, payload));
  }

  private void append(Kind kind, MessageLite request) {
    append(Entry.Kind.COMMAND, EtcdCommand.encode(kind, request));
  }

  /** Appends a random command, usually a transaction that writes a few keys. */
  void grow() {
    switch (draws.below(12)) {
      case 0 -> compact();
      case 1 -> clear();
      default -> write();
    }
  }

  private void compact() {
    long oldest = Math.max(1, revision - draws.below(10));
    append(Kind.COMPACT, CompactionRequest.newBuilder().setRevision(oldest).build());
    writes.forgetBefore(oldest);
  }

  /** Deletes all keys from a random key onwards. */
  private void clear() {
    String first = key(draws.below(KEYS));
    append(
        Kind.DELETE_RANGE,
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(first))
            .setRangeEnd(ByteString.copyFromUtf8(key(KEYS)))
            .build());
    SortedMap<String, String> deleted = values.tailMap(first);
    commit(deleted.keySet().stream().map(key -> new Change(key, Optional.empty())).toList());
    deleted.clear();
  }

  /** Writes at least one key, so that there is a next revision. */
  void write() {
    var transaction = TxnRequest.newBuilder();
    var changes = new ArrayList<Change>();
    int first = draws.below(KEYS);
    int end = (int) draws.between(first + 1, Math.min(KEYS, first + 3));
    for (int number = first; number < end; number++) {
      String key = key(number);
      String value = "v" + ++written + ".".repeat(draws.below(LONGEST_VALUE));
      transaction.addSuccess(
          RequestOp.newBuilder()
              .setRequestPut(
                  PutRequest.newBuilder()
                      .setKey(ByteString.copyFromUtf8(key))
                      .setValue(ByteString.copyFromUtf8(value))));
      values.put(key, value);
      changes.add(new Change(key, Optional.of(value)));
    }
    append(Kind.TXN, transaction.build());
    commit(changes);
  }

  private void commit(List<Change> changes) {
    if (!changes.isEmpty()) {
      writes.add(++revision, changes);
      writes.forgetBefore(revision - history.historyRevisions());
    }
  }

  private static String key(int number) {
    return "k" + number;
  }

  /** A random key or range of keys for a client to watch. */
  WatchedKeys someKeys() {
    int first = draws.below(KEYS);
    return draws.chance(0.3)
        ? new WatchedKeys(key(first), "")
        : new WatchedKeys(key(first), key((int) draws.between(first + 1, KEYS)));
  }
}
