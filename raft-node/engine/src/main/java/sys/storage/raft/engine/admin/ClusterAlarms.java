package sys.storage.raft.engine.admin;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Member;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.UncaughtErrors;

/**
 * Derives the alarms of all members from their reports. No alarm is stored, so each ends with its
 * cause. Alarms need neither a leader nor room in the log. Thread-safe, and no method blocks.
 */
public final class ClusterAlarms {

  public static final String PATH = "/admin/alarm-report";

  private static final Logger log = LoggerFactory.getLogger(ClusterAlarms.class);

  /** Callers share a round of questions for this long, which limits the load on other members. */
  private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A probe must not time out because another member hangs. */
  private static final long PROBE_WAIT_MILLIS = 250;

  private final RaftNode node;
  private final PeerReports peers;
  private final SplitRestoreDetector split;

  /** The outcome of the latest finished call to each other member. */
  private final Map<MemberId, Optional<AlarmReport>> reports = new ConcurrentHashMap<>();

  private CompletableFuture<Void> round = CompletableFuture.allOf();
  private long roundBegunNanos = System.nanoTime() - ROUND_NANOS;

  public ClusterAlarms(RaftNode node, PeerReports peers, SplitRestoreDetector split) {
    this.node = node;
    this.peers = peers;
    this.split = split;
  }

  /** Returns the alarms of this member and of all members that answer. */
  public CompletableFuture<List<Alarm>> ofAll() {
    return refresh().thenApply(_ -> judge());
  }

  /** Returns the most severe alarm of this member, after a short wait for the other members. */
  public CompletableFuture<Optional<Alarm.Type>> ofThisMember() {
    return refresh()
        .thenApply(_ -> true)
        .completeOnTimeout(false, PROBE_WAIT_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(_ ->
            judge().stream()
                .filter(alarm -> alarm.member().equals(node.self()))
                .map(Alarm::type)
                .min(Comparator.naturalOrder()));
  }

  /** Returns what this member itself knows to be wrong with its data. */
  public Optional<String> corruption() {
    return node.member().flatMap(RaftMember::snapshotDamage).or(split::problem).or(node::distrust);
  }

  /** Returns the report of this member. */
  public AlarmReport report(RaftMember member) {
    var hashes = new TreeMap<Long, String>();
    Stream.concat(member.stateHashes().latest().stream(), Stream.of(member.state().hash()))
        .forEach(hash -> hashes.put(hash.appliedIndex(), hash.text()));
    return new AlarmReport(
        member.clusterId(), Member.of(member.self()), member.full(), corruption(), hashes);
  }

  private List<Alarm> judge() {
    return AlarmReport.judge(
        Stream.concat(node.member().map(this::report).stream(), ofOthers().stream())
            .sorted(Comparator.comparing(report -> report.member().name()))
            .toList());
  }

  private List<AlarmReport> ofOthers() {
    return reports.values().stream().flatMap(Optional::stream).toList();
  }

  /**
   * Returns whether this member's state differs from the others', or empty without a comparison.
   */
  CompletableFuture<Optional<Boolean>> hasDiverged(RaftMember member) {
    return refresh()
        .thenApply(_ -> {
          AlarmReport own = report(member);
          List<AlarmReport> others = ofOthers();
          return reports.isEmpty() || others.stream().anyMatch(own::isComparableWith)
              ? Optional.of(
                  own.hasDiverged(Stream.concat(Stream.of(own), others.stream()).toList()))
              : Optional.empty();
        });
  }

  private synchronized CompletableFuture<Void> refresh() {
    if (round.isDone() && System.nanoTime() - roundBegunNanos >= ROUND_NANOS) {
      roundBegunNanos = System.nanoTime();
      List<MemberId> others =
          node.member().stream()
              .flatMap(member -> member.status().configuration().members().stream())
              .filter(member -> !member.equals(node.self()))
              .toList();
      reports.keySet().retainAll(others);
      round =
          CompletableFuture.allOf(
              others.stream().map(this::ask).toArray(CompletableFuture<?>[]::new));
    }
    return round;
  }

  private CompletableFuture<Void> ask(MemberId peer) {
    return CompletableFuture.runAsync(
        UncaughtErrors.reporting(() -> reports.put(peer, read(peer))), Thread::startVirtualThread);
  }

  private Optional<AlarmReport> read(MemberId peer) {
    try {
      return Optional.of(peers.read(peer, PATH, AlarmReport.class))
          .filter(report -> Member.of(peer).equals(report.member()))
          .filter(report -> node.clusterId().equals(Optional.of(report.clusterId())));
    } catch (IOException e) {
      log.debug("no alarm report from {}: {}", peer.name(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }
}
