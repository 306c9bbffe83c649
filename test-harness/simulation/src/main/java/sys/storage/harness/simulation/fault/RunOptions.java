package sys.storage.harness.simulation.fault;

import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.simulation.script.Option;
import sys.storage.harness.simulation.script.Population;
import sys.storage.harness.simulation.script.Setting;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.client.ClientOptions;
import sys.storage.harness.simulation.world.network.NetworkOptions;
import sys.storage.harness.simulation.world.node.NodeOptions;
import sys.storage.raft.core.CoreOptions;
import sys.storage.raft.core.SafetyMode;

/**
 * The options that a seed selects for a run. Each run enables only some faults (swarm testing:
 * Groce et al. 2012). Omitting a fault lets the others reach states that it would mask.
 *
 * @param replicas the initial number of replicas
 * @param maxReplicas the largest number of replicas that the user asks for
 * @param chaosNanos length of the first phase, in which faults are injected
 * @param faultIntervalNanos mean time between two faults
 */
public record RunOptions(
    int replicas,
    int maxReplicas,
    long chaosNanos,
    Set<Fault> faults,
    long faultIntervalNanos,
    NodeOptions node,
    NetworkOptions network,
    ClientOptions client,
    int clients,
    double clockDrift) {

  private static final long MILLI = 1_000_000;

  /** Draws the options of a run. */
  public static RunOptions draw(Choices choices) {
    Draws draws = choices.of("options");
    long electionTimeout = draws.between(80, 300) * MILLI;
    boolean readersEverywhere = draws.chance(0.2);
    double forwarded = choices.of("forwarding").chance(0.25) ? 0.9 : 0;
    double leaseDrift = draws.pick(readersEverywhere ? List.of(0.2, 0.5) : List.of(0.0, 0.1, 0.2));
    return new RunOptions(
        draws.pick(List.of(1, 2, 3, 3, 3, 4, 5, 5, 6, 7)),
        draws.pick(List.of(3, 4, 5, 5, 7)),
        draws.between(3_000, 9_000) * MILLI,
        faults(draws, readersEverywhere),
        draws.between(30, 600) * MILLI,
        new NodeOptions(
            core(draws, electionTimeout, leaseDrift),
            (int) draws.between(8, 64) * 1024,
            draws.between(100, 2_000) * MILLI,
            draws.chance(0.85)
                ? draws.between(20, 400) * 1_000
                : draws.between(MILLI, electionTimeout / 8),
            draws.between(20, 3_000) * 1_000),
        network(draws, draws.chance(0.5)),
        readersEverywhere
            ? readers(draws, electionTimeout, forwarded)
            : anybody(draws, electionTimeout, forwarded),
        (int) (readersEverywhere ? draws.between(4, 8) : draws.between(1, 6)),
        readersEverywhere || draws.chance(0.4) ? mostDrift(leaseDrift) : 0);
  }

  /**
   * The members' initial election timeout, or empty for the usual one. Half of the runs that change
   * the timeout start with a long one, because lowering it is the risky direction.
   */
  public Optional<Duration> firstElectionTimeout(Choices choices) {
    boolean isLong =
        faults.contains(Fault.NEW_ELECTION_TIMEOUT) && choices.of("election timeout").chance(0.5);
    return isLong
        ? Optional.of(
            Duration.ofNanos(LeaderFaults.LONG_TIMEOUTS * node.core().electionTimeoutNanos()))
        : Optional.empty();
  }

  private static ClientOptions anybody(Draws draws, long electionTimeoutNanos, double forwarded) {
    return new ClientOptions(
        draws.between(2, 40) * MILLI,
        // Some clients time out within one round of messages, and others outlast an election.
        draws.pick(List.of(4L, 10L, 20L, 40L, 80L)) * electionTimeoutNanos / 10,
        draws.fraction(0.1, 0.6),
        draws.chance(0.5) ? 0.5 : 0,
        draws.pick(List.of(0, 100, 600, 3_000)),
        draws.chance(0.4) ? draws.fraction(0.1, 0.7) : 0,
        forwarded);
  }

  /** Clients that send lease reads to any member, and so reach members that trust a stale lease. */
  private static ClientOptions readers(Draws draws, long electionTimeoutNanos, double forwarded) {
    return new ClientOptions(
        draws.between(2, 10) * MILLI,
        draws.between(4, 10) * electionTimeoutNanos / 10,
        draws.fraction(0.5, 0.8),
        draws.fraction(0.4, 0.9),
        0,
        draws.fraction(0.4, 0.8),
        forwarded);
  }

  /**
   * The largest clock drift at which a lease with this drift allowance is still safe. The slowest
   * leader holds the lease for {@code (1 - lease) / (1 - drift)} election timeouts. The fastest
   * follower honours it for {@code 1 / (1 + drift)}.
   */
  private static double mostDrift(double leaseDrift) {
    return leaseDrift / (2 - leaseDrift);
  }

  /** Expresses these options as the setting of a scenario. */
  public Setting setting(long seed) {
    CoreOptions core = node.core();
    var values = new EnumMap<Option, Double>(Option.class);
    values.put(Option.ELECTION_TIMEOUT, (double) core.electionTimeoutNanos());
    values.put(Option.HEARTBEAT_INTERVAL, (double) core.heartbeatIntervalNanos());
    values.put(Option.MAX_INFLIGHT_MESSAGES, (double) core.maxInflightMessages());
    values.put(Option.MAX_INFLIGHT_BYTES, (double) core.maxInflightBytes());
    values.put(Option.MAX_MESSAGE_BYTES, (double) core.maxMessageBytes());
    values.put(Option.MAX_UNCOMMITTED_BYTES, (double) core.maxUncommittedBytes());
    values.put(Option.MAX_LOG_MEMORY_BYTES, (double) core.maxLogMemoryBytes());
    values.put(Option.MAX_APPLY_BYTES, (double) core.maxApplyBytes());
    values.put(Option.SNAPSHOT_CHUNK_BYTES, (double) core.snapshotChunkBytes());
    values.put(Option.SNAPSHOT_BYTES_PER_SECOND, (double) core.snapshotBytesPerSecond());
    values.put(Option.TRAILING_ENTRIES, (double) core.trailingEntries());
    values.put(Option.PROMOTION_LAG_ENTRIES, (double) core.promotionLagEntries());
    values.put(Option.LEASE_DRIFT, core.leaseDriftFraction());
    values.put(Option.SEGMENT_BYTES, (double) node.segmentBytes());
    values.put(Option.SNAPSHOT_INTERVAL, (double) node.snapshotIntervalNanos());
    values.put(Option.SLOWEST_TURN, (double) node.slowestTurnNanos());
    values.put(Option.SLOWEST_APPLY, (double) node.slowestApplyNanos());
    values.put(Option.NETWORK_LOSS, network.loss());
    values.put(Option.NETWORK_DOUBLING, network.duplication());
    values.put(Option.NETWORK_FASTEST, (double) network.fastestNanos());
    values.put(Option.NETWORK_SLOWEST, (double) network.slowestNanos());
    values.put(Option.CLIENT_PAUSE, (double) client.thinkNanos());
    values.put(Option.CLIENT_TIMEOUT, (double) client.timeoutNanos());
    values.put(Option.CLIENT_READS, client.readFraction());
    values.put(Option.CLIENT_LEASE_READS, client.leaseFraction());
    values.put(Option.CLIENT_PADDING_BYTES, (double) client.maxPaddingBytes());
    values.put(Option.CLIENT_WANDERS, client.wanderFraction());
    values.put(Option.CLIENT_FORWARDED, client.forwardFraction());
    values.put(Option.CLOCK_DRIFT, clockDrift);
    return new Setting(
        seed, new Population.Grown(replicas), Setting.Elections.BY_TIMEOUT, clients, values);
  }

  private static Set<Fault> faults(Draws draws, boolean withStaleLeaders) {
    var faults = EnumSet.noneOf(Fault.class);
    double share = draws.fraction(0.1, 0.9);
    for (Fault fault : Fault.values()) {
      if (draws.chance(share)) {
        faults.add(fault);
      }
    }
    if (withStaleLeaders) {
      faults.add(Fault.LEADER_LEFT_BEHIND);
    }
    if (faults.contains(Fault.WIPE) || faults.contains(Fault.DISK_DAMAGE)) {
      // A lost disk and a foreign change of the voters could together take away a quorum's data.
      // Raft promises nothing in that case.
      if (draws.chance(0.5)) {
        faults.remove(Fault.FOREIGN_CHANGE);
      } else {
        faults.removeAll(EnumSet.of(Fault.WIPE, Fault.DISK_DAMAGE));
      }
    }
    return faults;
  }

  /**
   * Draws limits small enough that a run reaches each of them. Snapshots are still transferred at
   * least as fast as the log grows.
   */
  private static CoreOptions core(Draws draws, long electionTimeoutNanos, double leaseDrift) {
    return new CoreOptions(
        electionTimeoutNanos,
        electionTimeoutNanos / 3,
        (int) draws.between(1, 8),
        draws.between(300, 4_000),
        (int) draws.between(200, 2_000),
        draws.between(400, 8_000),
        draws.between(500, 20_000),
        draws.between(500, 10_000),
        (int) draws.between(150, 1_500),
        draws.between(50_000, 1_000_000),
        draws.between(5, 60),
        draws.between(4, 40),
        leaseDrift,
        SafetyMode.SAFE);
  }

  /**
   * @param bad whether the network loses any messages
   */
  static NetworkOptions network(Draws draws, boolean bad) {
    return bad
        ? new NetworkOptions(
            draws.fraction(0, 0.2),
            draws.fraction(0, 0.1),
            draws.between(50, 500) * 1_000,
            draws.between(1, 60) * MILLI)
        : NetworkOptions.CALM;
  }
}
