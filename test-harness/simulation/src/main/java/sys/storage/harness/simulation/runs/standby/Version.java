package sys.storage.harness.simulation.runs.standby;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;

/**
 * The keys after one acknowledged write. The versions of a store form a tree, which branches where
 * two clusters have diverged. The tree does not depend on the epochs that the product records.
 */
final class Version {

  private final Optional<Version> parent;
  private final long revision;
  private final Map<Key, KeyValue> keys;
  private final Optional<ClientSequence> session;

  /** All versions of the store, by revision. */
  private final Map<Long, Version> store;

  /** The start of a new store. */
  Version() {
    this.parent = Optional.empty();
    this.revision = 0;
    this.keys = Map.of();
    this.session = Optional.empty();
    this.store = new HashMap<>();
  }

  /** The version that a write has just created. */
  Version(Version parent, KeyValueState state, Optional<ClientSequence> session) {
    this.parent = Optional.of(parent);
    this.revision = state.revision();
    this.keys = keysOf(state);
    this.session = session;
    this.store = parent.store;
  }

  private static Map<Key, KeyValue> keysOf(KeyValueState state) {
    var keys = new HashMap<Key, KeyValue>();
    for (Key key : Clients.KEYS) {
      state.get(key).value().ifPresent(found -> keys.put(key, found));
    }
    return keys;
  }

  long revision() {
    return revision;
  }

  /** Returns false if another version of the store has this revision. */
  boolean claimRevision() {
    return store.putIfAbsent(revision, this) == null;
  }

  boolean hasKeysOf(KeyValueState state) {
    return keys.equals(keysOf(state));
  }

  boolean has(KeyValue written) {
    return written.equals(keys.get(written.key()));
  }

  /** The newest version up to a revision, among this one and its ancestors. */
  Version at(long last) {
    Version version = this;
    while (version.revision > last) {
      version = version.parent.orElseThrow();
    }
    return version;
  }

  /** The writes that this version includes and another one lacks, newest first. */
  List<Version> missingFrom(Version other) {
    var missing = new ArrayList<Version>();
    for (Version version = this;
        version.revision > 0 && !other.at(version.revision).equals(version);
        version = version.parent.orElseThrow()) {
      missing.add(version);
    }
    return missing;
  }

  /** Whether this version or an ancestor was created by the command. */
  boolean includes(ClientSequence command) {
    for (Version version = this; version.revision > 0; version = version.parent.orElseThrow()) {
      if (version.session.filter(command::equals).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** What the write changed. */
  List<ChangeEvent> changes() {
    Map<Key, KeyValue> before = parent.orElseThrow().keys;
    var changes = new ArrayList<ChangeEvent>();
    for (Key key : Clients.KEYS) {
      KeyValue now = keys.get(key);
      if (now != null && now.modRevision() == revision) {
        changes.add(new ChangeEvent.Written(now));
      } else if (now == null && before.containsKey(key)) {
        changes.add(new ChangeEvent.Deleted(key, revision, Optional.empty()));
      }
    }
    return changes;
  }
}
