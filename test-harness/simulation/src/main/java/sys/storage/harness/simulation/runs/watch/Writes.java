package sys.storage.harness.simulation.runs.watch;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What was written, by revision of the etcd API. Not thread-safe. */
public final class Writes {

  private final NavigableMap<Long, Set<Change>> byRevision = new TreeMap<>();
  private long oldest;

  /** Adds changes to those already known for a revision. */
  public void add(long revision, Collection<Change> changes) {
    byRevision.computeIfAbsent(revision, _ -> new LinkedHashSet<>()).addAll(changes);
  }

  /** Allows the store to have compacted the changes before this revision. */
  public void forgetBefore(long revision) {
    oldest = Math.max(oldest, revision);
  }

  /** The oldest revision whose changes the store must still have. */
  long oldest() {
    return oldest;
  }

  /** How many revisions are known. */
  public int count() {
    return byRevision.size();
  }

  /** Whether something is known to have been written at this revision. */
  public boolean has(long revision) {
    return byRevision.containsKey(revision);
  }

  /** The changes of a revision that a watch on these keys must deliver. */
  Set<Change> of(WatchedKeys keys, long revision) {
    return of(keys, byRevision.getOrDefault(revision, Set.of()));
  }

  private static Set<Change> of(WatchedKeys keys, Set<Change> changes) {
    var shown = new LinkedHashSet<>(changes);
    shown.removeIf(change -> !keys.contain(change.key()));
    return shown;
  }

  /** The first revision in the range that changed one of the keys. */
  Optional<Long> first(WatchedKeys keys, long from, long upTo) {
    return from > upTo
        ? Optional.empty()
        : byRevision.subMap(from, true, upTo, true).entrySet().stream()
            .filter(write -> !of(keys, write.getValue()).isEmpty())
            .map(Map.Entry::getKey)
            .findFirst();
  }
}
