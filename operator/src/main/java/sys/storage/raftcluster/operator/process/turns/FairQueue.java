package sys.storage.raftcluster.operator.process.turns;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A queue that serves the namespaces in turn, and within each namespace its clusters. A flood thus
 * waits only behind itself. Not thread-safe.
 */
final class FairQueue<T> {

  private final SequencedMap<String, SequencedMap<String, Queue<T>>> namespaces =
      new LinkedHashMap<>();
  private int size;

  void add(String namespace, String cluster, T item) {
    namespaces
        .computeIfAbsent(namespace, _ -> new LinkedHashMap<>())
        .computeIfAbsent(cluster, _ -> new ArrayDeque<>())
        .add(item);
    size++;
  }

  /** Removes the next item whose namespace may be served, and which may run itself. */
  Optional<T> poll(Predicate<String> mayServe, Predicate<T> mayRun) {
    for (var namespace : namespaces.entrySet()) {
      if (mayServe.test(namespace.getKey())) {
        SequencedMap<String, Queue<T>> clusters = namespace.getValue();
        Optional<T> found = poll(clusters, mayRun);
        if (found.isPresent()) {
          toTheEnd(namespaces, namespace.getKey(), clusters, clusters.isEmpty());
          size--;
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<T> poll(SequencedMap<String, Queue<T>> clusters, Predicate<T> mayRun) {
    for (Map.Entry<String, Queue<T>> cluster : clusters.entrySet()) {
      Queue<T> items = cluster.getValue();
      if (mayRun.test(items.element())) {
        T item = items.remove();
        toTheEnd(clusters, cluster.getKey(), items, items.isEmpty());
        return Optional.of(item);
      }
    }
    return Optional.empty();
  }

  private static <V> void toTheEnd(SequencedMap<String, V> map, String key, V value, boolean done) {
    if (done) {
      map.remove(key);
    } else {
      map.putLast(key, value);
    }
  }

  int size() {
    return size;
  }

  /** Returns the oldest item of each cluster. */
  Stream<T> heads() {
    return namespaces.values().stream().flatMap(it -> it.values().stream()).map(Queue::element);
  }
}
