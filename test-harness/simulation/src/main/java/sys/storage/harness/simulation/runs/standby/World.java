package sys.storage.harness.simulation.runs.standby;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ClusterSecret;

/** What the clusters of a run share: the source of randomness, the clock and the network. */
final class World {

  private static final long START_WALL_NANOS = TimeUnit.DAYS.toNanos(21_000);

  private final long seed;
  private final Draws draws;
  private final Runnable concurrentEvent;
  private final List<Cluster> regions = new ArrayList<>();
  private final Set<Integer> isolated = new HashSet<>();
  private final List<Runnable> delayed = new ArrayList<>();
  private final Set<Rare> met = EnumSet.noneOf(Rare.class);
  private final List<ClusterSecret> secrets = new ArrayList<>();
  private double faultRate;
  private boolean interleaving;
  private long nanos;

  /** What becomes of a proposal, or of a call to another cluster. */
  enum Fate {
    DELIVERED,
    DUPLICATED,
    LOST,
    LATE,
    ANSWER_LOST
  }

  /**
   * @param concurrentEvent something that may happen while a member waits for an answer
   */
  World(long seed, Runnable concurrentEvent) {
    this.seed = seed;
    this.draws = Choices.of(seed).of("standbys");
    this.concurrentEvent = concurrentEvent;
  }

  Draws draws() {
    return draws;
  }

  /** The cluster in each region. A restored cluster takes the place of another one. */
  List<Cluster> regions() {
    return regions;
  }

  UUID newId() {
    return new UUID(draws.nextLong(), draws.nextLong());
  }

  ClusterSecret newSecret() {
    byte[] bytes = new byte[ClusterSecret.BYTES];
    draws.nextBytes(bytes);
    secrets.add(new ClusterSecret(ByteString.copyFrom(bytes)));
    return secrets.getLast();
  }

  /** The secrets of all clusters, because a standby's archive holds its primary's entries. */
  List<ClusterSecret> secrets() {
    return secrets;
  }

  /** Short histories, so that some diverged writes are already compacted. */
  HistoryLimits settings() {
    return new HistoryLimits(draws.between(0, 40), draws.between(100, 5_000));
  }

  long nanos() {
    return nanos;
  }

  long wallNanos() {
    return START_WALL_NANOS + nanos;
  }

  Instant now() {
    return Instant.EPOCH.plusNanos(wallNanos());
  }

  void pass(long millis) {
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
  }

  void beginFaults() {
    faultRate = draws.pick(List.of(0.03, 0.1, 0.25));
  }

  /** Heals the network, and delivers what is still on its way. */
  void endFaults() {
    faultRate = 0;
    isolated.clear();
    while (!delayed.isEmpty()) {
      deliverOne();
    }
  }

  boolean hasFaults() {
    return faultRate > 0;
  }

  boolean fails() {
    return draws.chance(faultRate);
  }

  Fate fate() {
    return fails() ? draws.pick(List.of(Fate.values())) : Fate.DELIVERED;
  }

  /** Lets a request take effect as its fate says, and throws if its sender gets no answer. */
  void deliver(Fate fate, Runnable effect) throws IOException {
    if (fate == Fate.LATE || fate == Fate.DUPLICATED) {
      later(effect);
    }
    if (fate != Fate.LATE && fate != Fate.LOST) {
      effect.run();
    }
    if (fate != Fate.DELIVERED && fate != Fate.DUPLICATED) {
      throw new IOException("the outcome of the request is unknown");
    }
  }

  void isolate(int region) {
    isolated.add(region);
  }

  void heal() {
    isolated.clear();
  }

  boolean connects(int from, int to) {
    return !isolated.contains(from) && !isolated.contains(to);
  }

  void later(Runnable delivery) {
    delayed.add(delivery);
  }

  void deliverOne() {
    if (!delayed.isEmpty()) {
      delayed.remove(draws.below(delayed.size())).run();
    }
  }

  /** The product's calls block. With one thread, concurrent events must run inside such a call. */
  void meanwhile() {
    if (!interleaving) {
      interleaving = true;
      while (fails()) {
        concurrentEvent.run();
      }
      interleaving = false;
    }
  }

  void meet(Rare situation) {
    met.add(situation);
  }

  Set<Rare> met() {
    return Set.copyOf(met);
  }

  void require(boolean holds, String invariant, Supplier<String> text) {
    if (!holds) {
      throw violation(invariant, text.get());
    }
  }

  Violation violation(String invariant, String text) {
    return new Violation(invariant, "seed " + seed + " of standbys: " + text);
  }
}
