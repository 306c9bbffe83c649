package sys.storage.raft.node.state;

import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.node.state.changes.ChangePosition;
import sys.storage.raft.node.state.changes.ChangesResult;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyRange;
import sys.storage.raft.node.state.history.HistoryPins;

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
