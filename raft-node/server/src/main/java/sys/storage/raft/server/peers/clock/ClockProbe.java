package sys.storage.raft.server.peers.clock;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.PeerReports;

/**
 * Measures the clocks of the other members and the round trips to them, by Cristian's algorithm: a
 * peer is taken to read its clock halfway through a call. Measurements must not overlap, and any
 * thread may read.
 */
public final class ClockProbe {

  public static final String PATH = "/admin/clock";

  private static final Logger log = LoggerFactory.getLogger(ClockProbe.class);
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** A reading outlasts a peer's restart, but must not overrule the own clock for ever. */
  private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** The threshold of the alert RaftClocksDiffer. */
  private static final long TOLERANCE_MILLIS = 1_000;

  private final ClusterClock clock;
  private final PeerReports reports;
  private final Map<MemberId, Peer> peers = new ConcurrentHashMap<>();
  private long lastOrigin;

  /** A member's own wall clock. A corrected time would let members confirm each other's errors. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Report(long epochMillis) {}

  /** The offset is positive if the peer's clock is ahead. */
  public record Measurement(String peer, Duration offset, Duration roundTrip) {}

  private record Reading(String peer, long origin, long atNanos, Duration roundTrip) {}

  private static final class Peer {
    private volatile Optional<Reading> reading = Optional.empty();
    private long askedNanos;
    private long pauseNanos;
    private boolean differs;
  }

  public ClockProbe(ClusterClock clock, PeerReports reports) {
    this.clock = clock;
    this.reports = reports;
    this.lastOrigin = clock.ownOrigin();
  }

  public Report report() {
    return new Report(clock.ownMillis());
  }

  /** Returns whether {@link #measure} has anything to do. Never blocks. */
  public boolean isDue(List<MemberId> others) {
    for (MemberId member : others) {
      Peer peer = peers.get(member);
      if (peer == null || hasRested(peer)) {
        return true;
      }
    }
    return peers.size() != others.size() || hasJumped(clock.ownOrigin());
  }

  private boolean hasJumped(long origin) {
    return Math.abs(origin - lastOrigin) > TOLERANCE_MILLIS;
  }

  private boolean hasRested(Peer peer) {
    return peer.pauseNanos == 0 || clock.nanos() - peer.askedNanos >= peer.pauseNanos;
  }

  /**
   * Measures those of the other members that are due, and forgets former members.
   *
   * @return the members that have just answered
   */
  public List<MemberId> measure(List<MemberId> others) throws InterruptedException {
    long origin = clock.ownOrigin();
    boolean jumped = hasJumped(origin);
    lastOrigin = origin;
    peers.keySet().retainAll(others);
    var answered = new ArrayList<MemberId>();
    for (MemberId member : others) {
      Peer peer = peers.computeIfAbsent(member, _ -> new Peer());
      if ((hasRested(peer) || jumped) && ask(member, peer)) {
        answered.add(member);
      }
    }
    clock.follow(readings().map(Reading::origin).toList());
    return answered;
  }

  private boolean ask(MemberId member, Peer peer) throws InterruptedException {
    peer.askedNanos = clock.nanos();
    try {
      // The first call usually has to open a connection.
      Reading first = read(member);
      Reading second = read(member);
      Reading best = first.roundTrip().compareTo(second.roundTrip()) < 0 ? first : second;
      peer.reading = Optional.of(best);
      peer.pauseNanos = INTERVAL_NANOS;
      logChange(peer, best);
      return true;
    } catch (IOException e) {
      // The peer is down, or runs a release without this route.
      log.debug("no time from {}: {}", member.name(), e.toString());
      peer.pauseNanos = Math.clamp(peer.pauseNanos * 3 / 2, FIRST_RETRY_NANOS, INTERVAL_NANOS);
      return false;
    }
  }

  private Reading read(MemberId member) throws IOException, InterruptedException {
    long start = clock.nanos();
    long shown = reports.read(member, PATH, Report.class).epochMillis();
    long took = clock.nanos() - start;
    long origin = shown - TimeUnit.NANOSECONDS.toMillis(start + took / 2);
    return new Reading(member.name(), origin, start, Duration.ofNanos(took));
  }

  private void logChange(Peer peer, Reading reading) {
    long offset = reading.origin() - clock.ownOrigin();
    // The warning needs certainty, and so does its end: an offset near the limit is logged once.
    long doubt = reading.roundTrip().toMillis() / 2;
    if (!peer.differs && Math.abs(offset) - doubt > TOLERANCE_MILLIS) {
      peer.differs = true;
      log.warn(
          "the clock of {} is {} s {} this member's: check the time service of both machines",
          reading.peer(),
          Math.round(Math.abs(offset) / 1e3),
          offset > 0 ? "ahead of" : "behind");
    } else if (peer.differs && Math.abs(offset) + doubt < TOLERANCE_MILLIS) {
      peer.differs = false;
      log.info("the clock of {} agrees with this member's again", reading.peer());
    }
  }

  private Stream<Reading> readings() {
    return peers.values().stream()
        .flatMap(peer -> peer.reading.stream())
        .filter(reading -> clock.nanos() - reading.atNanos() < MAX_AGE_NANOS);
  }

  public List<Measurement> measurements() {
    long own = clock.ownOrigin();
    return readings()
        .map(it -> new Measurement(it.peer(), Duration.ofMillis(it.origin() - own), it.roundTrip()))
        .toList();
  }
}
