package sys.storage.raft.node.state;

import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.node.state.command.Key;

/** Reads changes as a new watch does. */
final class Changes {

  private Changes() {}

  static ChangesResult of(KeyValueState state, Optional<Key> prefix, long from, int maxBytes) {
    KeyRange range = prefix.map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    return of(state, range, ChangePosition.startOf(from), maxBytes);
  }

  static ChangesResult of(KeyValueState state, KeyRange range, ChangePosition from, int maxBytes) {
    try (HistoryPins.Pin pin = state.pinChanges(OptionalLong.of(from.revision()))) {
      return state.changes(range, from, maxBytes, false, pin);
    }
  }
}
