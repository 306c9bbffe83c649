package sys.storage.raft.engine.state;

import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;

/** Reads changes as a new watch does. */
public final class Changes {

  private Changes() {}

  public static ChangesResult of(
      KeyValueState state, Optional<Key> prefix, long from, int maxBytes) {
    KeyRange range = prefix.map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    return of(state, range, ChangePosition.startOf(from), maxBytes);
  }

  public static ChangesResult of(
      KeyValueState state, KeyRange range, ChangePosition from, int maxBytes) {
    try (HistoryPins.Pin pin = state.pinChanges(OptionalLong.of(from.revision()))) {
      return state.changes(range, from, maxBytes, false, pin);
    }
  }
}
