package sys.storage.harness.testbed.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.simulation.runs.watch.Breach;
import sys.storage.harness.simulation.runs.watch.Change;
import sys.storage.harness.simulation.runs.watch.Told;
import sys.storage.harness.simulation.runs.watch.WatchJudge;
import sys.storage.harness.simulation.runs.watch.Watched;
import sys.storage.harness.simulation.runs.watch.Writes;
import sys.storage.harness.testbed.history.Operation;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;

/**
 * Checks that watches delivered every write, as etcd guarantees. The revision of an acknowledged
 * write is known. A write of unknown outcome may also have a revision. In that case the first watch
 * that delivers the write determines the revision, and all other watches must agree.
 */
public final class WatchGuarantees {

  private static final String CHECK = "watches meet etcd's guarantees";

  /** The offset to add to a revision of the history to get the revision of the etcd API. */
  private static final long AHEAD = 1;

  private final Writes writes = new Writes();
  private final Set<Change> uncertain = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private long newest;
  private long shown;

  private WatchGuarantees() {}

  /**
   * Checks the watches against the history.
   *
   * @param operations must include every write to the store
   */
  public static Verdict check(List<Operation> operations, List<Watched> watches) {
    var check = new WatchGuarantees();
    operations.forEach(check::add);
    watches.forEach(check::complete);
    check.writes.forgetBefore(check.newest - HistoryLimits.DEFAULTS.historyRevisions());
    var judge = new WatchJudge(check.writes);
    watches.forEach(watch -> judge.judge(watch).map(Breach::text).ifPresent(check.violations::add));
    if (check.shown == 0) {
      check.violations.add("no watch delivered an event");
    }
    return new Verdict(
        CHECK,
        "%,d watches delivered %,d changes of %,d revisions"
            .formatted(watches.size(), check.shown, check.writes.count()),
        check.violations);
  }

  private void add(Operation operation) {
    Optional<Change> change = change(operation.recorded().input());
    if (change.isEmpty()) {
      return;
    }
    if (operation.recorded().isInfo()) {
      uncertain.add(change.get());
    } else if (operation.revision() > 0) {
      writes.add(operation.revision() + AHEAD, List.of(change.get()));
      newest = Math.max(newest, operation.revision() + AHEAD);
    }
  }

  /** Returns the change that an operation makes if it takes effect, or empty for a read. */
  private static Optional<Change> change(Input input) {
    return switch (input) {
      case Input.Get _ -> Optional.empty();
      case Input.Put(String key, String value) -> Optional.of(new Change(key, Optional.of(value)));
      case Input.PutIf(String key, Optional<String> _, String value) ->
          Optional.of(new Change(key, Optional.of(value)));
      case Input.Delete(String key) -> Optional.of(new Change(key, Optional.empty()));
      case Input.DeleteIf(String key, String _) -> Optional.of(new Change(key, Optional.empty()));
      case Input.Append append ->
          throw new IllegalArgumentException(
              append + " does not determine the resulting value of the key");
    };
  }

  /** Learns the revisions of writes of unknown outcome from the events of a watch. */
  private void complete(Watched watch) {
    for (Told told : watch.told()) {
      if (told instanceof Told.Events(List<Told.At> changes)) {
        shown += changes.size();
        changes.forEach(it -> complete(watch, it));
      }
    }
  }

  private void complete(Watched watch, Told.At shownChange) {
    if (writes.has(shownChange.revision())) {
      return;
    }
    if (!uncertain.contains(shownChange.change())) {
      violations.add(
          "%s shows %s at revision %d, which no client wrote"
              .formatted(watch.name(), shownChange.change(), shownChange.revision()));
    }
    writes.add(shownChange.revision(), List.of(shownChange.change()));
    newest = Math.max(newest, shownChange.revision());
  }
}
