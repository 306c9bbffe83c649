package sys.storage.raft.server.peers.clock;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time by which tokens and certificates are judged: the median of the members' clocks. The own
 * clock counts unless a majority of the known clocks lies on one side of it, so it takes two peers
 * to overrule it. Raft and leases do not use this time. Thread-safe.
 *
 * <p>A peer's clock is carried forward by the monotonic clock. A jump of the own wall clock is
 * therefore overruled at once, without a new measurement.
 */
public final class ClusterClock implements InstantSource {

  private final InstantSource wall;
  private final LongSupplier nanos;
  private volatile Optional<Bounds> bounds = Optional.empty();

  /** The range of origins that no majority contradicts. */
  private record Bounds(long earliest, long latest) {}

  public ClusterClock(InstantSource wall, LongSupplier nanos) {
    this.wall = wall;
    this.nanos = nanos;
  }

  @Override
  public long millis() {
    Optional<Bounds> known = bounds;
    if (known.isEmpty()) {
      return ownMillis();
    }
    long elapsed = TimeUnit.NANOSECONDS.toMillis(nanos());
    return elapsed
        + Math.clamp(ownMillis() - elapsed, known.get().earliest(), known.get().latest());
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(millis());
  }

  long ownMillis() {
    return wall.millis();
  }

  long nanos() {
    return nanos.getAsLong();
  }

  /** A clock's origin is what it showed, in milliseconds, when this monotonic clock was at zero. */
  long ownOrigin() {
    return ownMillis() - TimeUnit.NANOSECONDS.toMillis(nanos());
  }

  void follow(List<Long> peerOrigins) {
    List<Long> sorted = peerOrigins.stream().sorted().toList();
    int majority = (sorted.size() + 1) / 2 + 1;
    bounds =
        sorted.size() < majority
            ? Optional.empty()
            : Optional.of(
                new Bounds(sorted.get(sorted.size() - majority), sorted.get(majority - 1)));
  }
}
