package sys.storage.raft.client.kv;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Decides in which order the client tries the members for a read. Thread-safe. */
final class Readers {

  /** How long a member is tried last after it failed to respond in time. */
  private static final long AVOIDED_NANOS = 5_000_000_000L;

  /** How long a latency measurement is valid. A slow member may have become faster since. */
  private static final long REMEMBERED_NANOS = 10_000_000_000L;

  /** Smooths the average latency, so that one slow response rarely changes the order. */
  private static final int WEIGHT = 8;

  private final List<Reader> first = new ArrayList<>();
  private final List<Reader> others = new ArrayList<>();
  private final boolean nearest;
  private final LongSupplier clock;
  private final AtomicInteger turn = new AtomicInteger();

  /** The statistics of one member. Races between threads are harmless, as these are only hints. */
  private static final class Reader {

    private final URI address;
    private volatile long usualNanos;
    private volatile long measuredNanos;
    private volatile long avoidedUntilNanos;

    Reader(URI address, long now) {
      this.address = address;
      this.measuredNanos = now - REMEMBERED_NANOS;
      this.avoidedUntilNanos = now;
    }

    boolean isAvoided(long now) {
      return avoidedUntilNanos - now > 0;
    }

    /** Returns the average latency, or 0 (which sorts first) if a new measurement is due. */
    long distance(long now) {
      return now - measuredNanos >= REMEMBERED_NANOS ? 0 : usualNanos;
    }
  }

  /**
   * Creates the order for a read preference.
   *
   * @param clock a monotonic clock, in nanoseconds
   */
  Readers(List<URI> endpoints, ReadPreference preference, LongSupplier clock) {
    this.clock = clock;
    this.nearest = preference instanceof ReadPreference.Nearest;
    long now = clock.getAsLong();
    if (preference instanceof ReadPreference.ReplicasFirst(List<URI> replicas)) {
      replicas.forEach(replica -> first.add(new Reader(replica, now)));
      endpoints.forEach(endpoint -> others.add(new Reader(endpoint, now)));
    } else {
      endpoints.forEach(endpoint -> first.add(new Reader(endpoint, now)));
    }
  }

  List<URI> inOrder() {
    long now = clock.getAsLong();
    int start = turn.getAndIncrement();
    List<Reader> order = inTurn(first, start);
    if (nearest) {
      order.sort(Comparator.comparingLong(reader -> reader.distance(now)));
      // One read is enough to measure a member. Concurrent reads rank it by its previous latency.
      order.getFirst().measuredNanos = now;
    }
    order.addAll(inTurn(others, start));
    order.sort(Comparator.comparing(reader -> reader.isAvoided(now)));
    return order.stream().map(reader -> reader.address).toList();
  }

  private static List<Reader> inTurn(List<Reader> readers, int start) {
    var order = new ArrayList<Reader>();
    for (int i = 0; i < readers.size(); i++) {
      order.add(readers.get(Math.floorMod(start + i, readers.size())));
    }
    return order;
  }

  void answered(URI member, long nanos) {
    long now = clock.getAsLong();
    for (Reader reader : known(member)) {
      reader.usualNanos =
          reader.usualNanos == 0 ? nanos : reader.usualNanos + (nanos - reader.usualNanos) / WEIGHT;
      reader.measuredNanos = now;
      reader.avoidedUntilNanos = now;
    }
  }

  void failed(URI member) {
    long until = clock.getAsLong() + AVOIDED_NANOS;
    known(member).forEach(reader -> reader.avoidedUntilNanos = until);
  }

  private List<Reader> known(URI member) {
    var found = new ArrayList<>(first);
    found.addAll(others);
    found.removeIf(reader -> !reader.address.equals(member));
    return found;
  }
}
