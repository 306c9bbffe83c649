package sys.storage.raft.tools.move;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.model.Step;

/**
 * The specification of transactions on a group of keys. Each one returns the whole group as it was
 * before. Groups are independent of each other.
 */
final class GroupModel implements Model<Map<String, String>, GroupModel.Call, Map<String, String>> {
  sealed interface Call {
    /** The prefix of the group's keys. */
    String group();
  }

  record Read(String group) implements Call {}

  /** Deletes a key and all later keys of its group. */
  record DeleteFrom(String group, String key) implements Call {}

  /** Writes one set of keys if {@code key} has the expected value, and otherwise another. */
  record PutEither(
      String group,
      String key,
      String expected,
      Map<String, String> then,
      Map<String, String> otherwise)
      implements Call {}

  @Override
  public Map<String, String> initial() {
    return Map.of();
  }

  @Override
  public Object partition(Call call) {
    return call.group();
  }

  @Override
  public boolean stateIsOnePartition() {
    return true;
  }

  @Override
  public Step<Map<String, String>> step(
      Map<String, String> state, Call call, Optional<Map<String, String>> before) {
    if (before.isPresent() && !before.get().equals(state)) {
      return Step.refused(() -> "the group holds " + state);
    }
    var next = new TreeMap<>(state);
    switch (call) {
      case Read _ -> {}
      case DeleteFrom deletion -> next.tailMap(deletion.key()).clear();
      case PutEither put ->
          next.putAll(put.expected().equals(state.get(put.key())) ? put.then() : put.otherwise());
    }
    return Step.next(Map.copyOf(next));
  }
}
