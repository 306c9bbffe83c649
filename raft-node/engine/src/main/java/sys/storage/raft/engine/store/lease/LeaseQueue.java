package sys.storage.raft.engine.store.lease;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One value for each lease id, in the order of the values. Not thread-safe. */
public final class LeaseQueue<V> {

  private final Map<Long, V> byId = new HashMap<>();
  private final SortedSet<V> inOrder;

  /** Creates an empty queue. The order must tell the values of different leases apart. */
  LeaseQueue(Comparator<V> order) {
    this.inOrder = new TreeSet<>(order);
  }

  Optional<V> get(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Sets the value of a lease, and moves the lease to its new place. */
  public void put(long id, V value) {
    remove(id);
    byId.put(id, value);
    inOrder.add(value);
  }

  void remove(long id) {
    V former = byId.remove(id);
    if (former != null) {
      inOrder.remove(former);
    }
  }

  void clear() {
    byId.clear();
    inOrder.clear();
  }

  /** Returns the values lazily, the lowest first. */
  Stream<V> stream() {
    return inOrder.stream();
  }
}
