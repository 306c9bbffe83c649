package sys.storage.raft.server.admin.usage;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.client.Problem;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.PeerReports;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.admin.inspection.UsageScan;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.NodeBusyException;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.clients.clientlog.RequestCounts;

/**
 * Combines a scan of this member's state with the watches and requests of all members. Thread-safe.
 */
public final class UsageSurvey {

  /** Bounds the heap of the scans, which no memory account covers. */
  private final Semaphore turns = new Semaphore(2);

  private final ReadableState state;
  private final Store store;
  private final RequestCounts requests;
  private final Holdings holdings;
  private final PeerReports peers;

  public UsageSurvey(
      ReadableState state,
      Store store,
      RequestCounts requests,
      Holdings holdings,
      PeerReports peers) {
    this.holdings = holdings;
    this.state = state;
    this.store = store;
    this.requests = requests;
    this.peers = peers;
  }

  public MemberActivity activity() {
    return MemberActivity.of(store.node().self().name(), requests, state.watchedRanges(), holdings);
  }

  /**
   * Blocks for the scan, and at least for the time in which it samples the requests.
   *
   * @throws NodeBusyException if other reports are being made
   */
  public UsageReport report(ByteString prefix, int rows, Duration sample)
      throws EtcdFailure, InterruptedException {
    if (store.node().view().isEmpty()) {
      throw ProblemException.conflict(
          Problem.BLANK_NODE, "this member belongs to no cluster yet: ask another one");
    }
    if (!turns.tryAcquire()) {
      throw new NodeBusyException(
          RetryableRefusal.Why.OVERLOADED,
          "this member is making other usage reports: try again in a moment");
    }
    try {
      return survey(prefix, rows, sample);
    } finally {
      turns.release();
    }
  }

  private UsageReport survey(ByteString prefix, int rows, Duration sample)
      throws EtcdFailure, InterruptedException {
    var notes = new ArrayList<String>();
    if (!store.isCurrent()) {
      notes.add(
          store.node().self().name() + " lags or has no leader, so recent writes may be missing.");
    }
    Map<MemberId, MemberActivity> before =
        ask(store.node().view().orElseThrow().status().configuration().members(), notes);
    long end = System.nanoTime() + sample.toNanos();
    var watches = new HashMap<ByteString, Long>();
    for (MemberActivity member : before.values()) {
      member
          .watches()
          .forEach((start, count) -> watches.merge(KeyText.parse(start), count, Long::sum));
    }
    var scan = new UsageScan(state, prefix, rows, watches, Instant.now());
    TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    var rates = new HashMap<RequestCounts.Source, Double>();
    ask(before.keySet(), notes)
        .forEach(
            (member, after) -> addRates(Objects.requireNonNull(before.get(member)), after, rates));
    Stream<UsageReport.Holding> ofPorts =
        before.values().stream().flatMap(it -> it.holders().stream());
    var limits = new ArrayList<>(holdings.nearLimitsOfState(store.node().self().name()));
    before.values().forEach(it -> limits.addAll(it.limits()));
    limits.sort(Comparator.comparingDouble(UsageReport.NearLimit::usedRatio).reversed());
    return scan.report(
        rates.entrySet().stream()
            .map(it ->
                new UsageReport.Client(
                    KeyText.of(ByteString.copyFromUtf8(it.getKey().user())),
                    it.getKey().address(),
                    it.getValue()))
            .sorted(Comparator.comparingDouble(UsageReport.Client::requestsPerSecond).reversed())
            .limit(rows)
            .toList(),
        Holdings.largest(Stream.concat(ofPorts, holdings.ofState()), rows),
        limits,
        notes);
  }

  private static void addRates(
      MemberActivity before, MemberActivity after, Map<RequestCounts.Source, Double> rates) {
    Map<RequestCounts.Source, Long> earlier =
        before.requests().stream()
            .collect(Collectors.toMap(RequestCounts.Count::source, RequestCounts.Count::requests));
    for (RequestCounts.Count count : after.requests()) {
      long added = count.requests() - earlier.getOrDefault(count.source(), 0L);
      if (added > 0) {
        rates.merge(count.source(), added * 1e9 / (after.nanos() - before.nanos()), Double::sum);
      }
    }
  }

  private Map<MemberId, MemberActivity> ask(Set<MemberId> members, List<String> notes)
      throws InterruptedException {
    var answers = new HashMap<MemberId, MemberActivity>();
    for (MemberId member : members) {
      try {
        answers.put(
            member,
            member.equals(store.node().self())
                ? activity()
                : peers.read(member, MemberActivity.PATH, MemberActivity.class));
      } catch (IOException _) {
        notes.add(
            "The watches and requests of %s are missing, because it does not answer."
                .formatted(member.name()));
      }
    }
    return answers;
  }
}
