package sys.storage.raft.server.process.telemetry;

import com.google.common.collect.Sets;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.MemberLoad;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.SafetyViolations;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.server.admin.fault.MemberFaultInjector;
import sys.storage.raft.server.peers.transport.TransportCounters;

/** The metrics of one member. Gauges are evaluated at each scrape. Thread-safe. */
public final class NodeMetrics {

  private static final String DROPPED = "Messages dropped because the peer was unreachable";

  private static final Duration[] WRITE_BUCKETS = {
    Duration.ofNanos(100_000),
    Duration.ofNanos(250_000),
    Duration.ofNanos(500_000),
    Duration.ofMillis(1),
    Duration.ofMillis(2),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(500),
    Duration.ofSeconds(1)
  };

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ConcurrentHashMap<RequestKind, Timer> requestTimers = new ConcurrentHashMap<>();
  private final List<Runnable> beforeScrape = new CopyOnWriteArrayList<>();
  private final RaftNode node;

  private final Timer logWrite;
  private final Timer etcdFsync;
  private final Counter electionsStarted;
  private final Counter elected;
  private final Counter leaderChanges;
  private final Counter truncations;
  private final Counter snapshotsSent;
  private final Counter snapshotsInstalled;
  private final Counter refusedMessages;
  private final MultiGauge peerLag;

  public NodeMetrics(RaftNode node, ReadableState state, SafetyMode mode) {
    this.node = node;
    Gauge.builder("raft.unsafe", () -> mode == SafetyMode.SAFE ? 0 : 1)
        .description("1 if this member was started in an unsafe mode")
        .tags("mode", mode.text())
        .register(registry);
    ProcessMetrics.register(registry);
    LogSetup.showIn(registry);
    logWrite =
        Timer.builder("raft.log.write")
            .description("Duration of one log write, including its fsync")
            .serviceLevelObjectives(WRITE_BUCKETS)
            .register(registry);
    // etcd's alerts compare the p99 with 1 s, so they need etcd's buckets, which end at 8 s.
    etcdFsync =
        Timer.builder("etcd.disk.wal.fsync.duration")
            .description("Duration of one log write, including its fsync")
            .serviceLevelObjectives(
                IntStream.range(0, 14)
                    .mapToObj(power -> Duration.ofMillis(1L << power))
                    .toArray(Duration[]::new))
            .register(registry);
    electionsStarted = counter("raft.elections.started", "Elections started, excluding pre-votes");
    elected = counter("raft.leader.elections", "Elections won by this member");
    leaderChanges = counter("raft.leader.changes", "Number of leader changes seen");
    truncations =
        counter("raft.log.truncations", "Number of times uncommitted entries were truncated");
    snapshotsSent = counter("raft.snapshots.sent", "Snapshot transfers begun");
    snapshotsInstalled = counter("raft.snapshots.installed", "Snapshots installed from a leader");
    refusedMessages =
        counter("raft.messages.refused", "Received messages that were addressed to another member");
    peerLag =
        MultiGauge.builder("raft.peer.lag")
            .description("Number of entries by which a peer lags; reported by the leader")
            .register(registry);
    statusGauges();
    loadGauges(state);
  }

  /** Returns the registry, in which the APIs register their own metrics. */
  public MeterRegistry registry() {
    return registry;
  }

  /** Exports the time up to which all writes are in the log archive, in seconds since 1970. */
  public void watchArchive(Supplier<Number> archivedUntil) {
    Gauge.builder("raft.archived.until.timestamp.seconds", archivedUntil)
        .description(
            "The log archive has all writes before this time; 0 if the archiver has never read from this member")
        .register(registry);
  }

  /** Adds an action that registers meters before each scrape. Scrapes may run concurrently. */
  public void beforeScrape(Runnable action) {
    beforeScrape.add(action);
  }

  public void watchPeerSecret(BooleanSupplier required) {
    Gauge.builder("raft.peer.secret.required", () -> required.getAsBoolean() ? 1 : 0)
        .description("1 if the peer port accepts only members that know the admin secret")
        .register(registry);
  }

  private Counter counter(String name, String description) {
    return Counter.builder(name).description(description).register(registry);
  }

  private void statusGauges() {
    status("raft.current.term", "Current term", CoreStatus::term);
    status("raft.is.leader", "1 on the leader", s -> s.role() == Role.LEADER ? 1 : 0);
    status("raft.node.state", "0 follower, 1 candidate, 2 leader, 3 removed", NodeMetrics::number);
    status("raft.commit.index", "Last committed entry", CoreStatus::commitIndex);
    status("raft.applied.index", "Last executed entry", CoreStatus::appliedIndex);
    status("raft.durable.index", "Last fsynced entry", CoreStatus::durableIndex);
    status("raft.last.index", "Last entry of the log", CoreStatus::lastIndex);
    status("raft.first.index", "First entry of the log", CoreStatus::firstIndex);
    status("raft.snapshot.index", "Last entry in the newest snapshot", CoreStatus::snapshotIndex);
    status("raft.voters", "Voters of the configuration", s -> s.configuration().voters().size());
    status("raft.joint", "1 while joint", s -> s.configuration().isJoint() ? 1 : 0);
    FunctionCounter.builder(
            "raft.committed.entries", node, n -> member(n, m -> m.status().commitIndex()))
        .description("Entries committed since the cluster was created")
        .register(registry);
  }

  private static long number(CoreStatus status) {
    return switch (status.role()) {
      case FOLLOWER -> 0;
      case PRE_CANDIDATE, CANDIDATE -> 1;
      case LEADER -> 2;
      case RETIRED -> 3;
    };
  }

  private void loadGauges(ReadableState state) {
    load("raft.queue.depth", "Events queued for the Raft core", MemberLoad::mailbox);
    load("raft.pending.requests", "Requests without an answer", MemberLoad::pendingRequests);
    load("raft.queued.writes", "Batches queued for the disk", MemberLoad::queuedWrites);
    load("raft.queued.applies", "Batches to be executed", MemberLoad::queuedApplies);
    load("raft.log.bytes", "Bytes of the log's segments", MemberLoad::logBytes);
    gauge(
        "raft.log.unsaved.bytes",
        "Bytes of the log after the newest snapshot",
        m -> m.snapshotStatus().unsavedLogBytes());
    gauge(
        "raft.snapshot.due.ratio",
        "Rises from 0 to 1, at which the next snapshot starts",
        m -> m.snapshotStatus().dueRatio());
    gauge(
        "raft.snapshot.in.progress",
        "1 while the member saves a snapshot",
        m -> m.snapshotStatus().inProgress() ? 1 : 0);
    gauge("raft.revision", "Newest revision of the store", m -> m.state().revision());
    gauge("raft.keys", "Number of keys", _ -> state.size());
    gauge("raft.leases", "Leases that were granted", _ -> state.leaseCount());
    gauge(
        "raft.quota.used.ratio",
        "Used share of the fullest quota of a prefix; 0 without quotas",
        _ -> state.quotas().counters().mapToDouble(it -> it.status().share()).max().orElse(0));
    gauge("raft.state.bytes", "Memory used by keys and values", m -> m.state().memoryBytes());
    gauge("raft.history.bytes", "Memory used by the history", _ -> state.historyBytes());
    gauge(
        "raft.history.age.seconds",
        "Age of the oldest revision that this member can read",
        _ -> state.oldestRevisionAge().toSeconds());
    gauge("raft.full", "1 while the member rejects new data", m -> m.full().isPresent() ? 1 : 0);
    room("volume", RaftMember::volumeRoom);
    room("memory", RaftMember::memoryRoom);
    total("raft.proposals", "Commands taken from clients", m -> m.counts().proposals());
    total("raft.reads", "Linearizable reads received from clients", m -> m.counts().reads());
  }

  private void room(String resource, ToDoubleFunction<RaftMember> bytes) {
    Gauge.builder(
            "raft.room.bytes", node, n -> n.member().map(bytes::applyAsDouble).orElse(Double.NaN))
        .description("Remaining capacity for new data")
        .tag("resource", resource)
        .register(registry);
  }

  /** Exports the traffic counters of the peer transport. */
  public void watch(TransportCounters transport) {
    passed(
        transport,
        "raft.peer.sent.messages",
        "Messages sent to other members",
        TransportCounters::sentMessages);
    passed(
        transport,
        "raft.peer.sent.bytes",
        "Bytes sent to other members",
        TransportCounters::sentBytes);
    passed(
        transport,
        "raft.peer.received.messages",
        "Messages received from other members",
        TransportCounters::receivedMessages);
    passed(
        transport,
        "raft.peer.received.bytes",
        "Bytes received from other members",
        TransportCounters::receivedBytes);
    passed(transport, "raft.peer.dropped.messages", DROPPED, TransportCounters::droppedMessages);
    watchDroppedByPeer(transport);
    passed(
        transport,
        "raft.peer.malformed.frames",
        "Received frames that contain no valid message",
        TransportCounters::malformedFrames);
    passed(
        transport,
        "raft.peer.refused.connections",
        "Connections meant for another member or cluster",
        TransportCounters::refusedHandshakes);
    passed(
        transport,
        "raft.append.entries",
        "AppendEntries messages sent",
        TransportCounters::sentAppends);
    passed(
        transport,
        "raft.request.vote",
        "RequestVote messages sent",
        TransportCounters::sentVoteRequests);
  }

  /** Exports the number of detected safety violations. */
  public void watch(SafetyViolations violations) {
    FunctionCounter.builder("raft.violations", violations, SafetyViolations::count)
        .description("Safety violations detected: see /admin/status")
        .register(registry);
  }

  /** Exports the number of injected faults of each kind. */
  public void watch(MemberFaultInjector faults) {
    for (FaultRule.Kind kind : FaultRule.Kind.values()) {
      FunctionCounter.builder("raft.injected.faults", faults, f -> f.injected(kind))
          .description("Messages and fsyncs hit by injected faults")
          .tag("kind", kind.toString())
          .register(registry);
    }
  }

  /** etcd's alert on members that are down counts the values of the label {@code To}. */
  private void watchDroppedByPeer(TransportCounters transport) {
    Map<String, FunctionCounter> series = new ConcurrentHashMap<>();
    beforeScrape(() -> {
      Set<String> peers =
          node.member().stream()
              .flatMap(member -> member.status().configuration().members().stream())
              .map(MemberId::name)
              .filter(name -> !name.equals(node.self().name()))
              .collect(Collectors.toSet());
      transport.retainPeers(peers);
      for (String removed : Sets.difference(series.keySet(), peers)) {
        Optional.ofNullable(series.remove(removed)).ifPresent(registry::remove);
      }
      for (String peer : peers) {
        series.computeIfAbsent(peer, _ -> droppedTo(peer, transport));
      }
    });
  }

  private FunctionCounter droppedTo(String peer, TransportCounters transport) {
    return FunctionCounter.builder(
            "etcd.network.peer.sent.failures", transport, it -> it.droppedMessages(peer))
        .description(DROPPED)
        .tag("To", peer)
        .register(registry);
  }

  private void passed(
      TransportCounters transport,
      String name,
      String description,
      ToDoubleFunction<TransportCounters> count) {
    FunctionCounter.builder(name, transport, count).description(description).register(registry);
  }

  private void status(String name, String description, ToLongFunction<CoreStatus> value) {
    gauge(name, description, member -> (double) value.applyAsLong(member.status()));
  }

  private void load(String name, String description, ToLongFunction<MemberLoad> value) {
    gauge(name, description, member -> (double) value.applyAsLong(member.load()));
  }

  private void gauge(String name, String description, ToDoubleFunction<RaftMember> value) {
    Gauge.builder(name, node, n -> member(n, value)).description(description).register(registry);
  }

  private void total(String name, String description, ToDoubleFunction<RaftMember> value) {
    FunctionCounter.builder(name, node, n -> member(n, value))
        .description(description)
        .register(registry);
  }

  private static double member(RaftNode node, ToDoubleFunction<RaftMember> value) {
    return node.member().map(value::applyAsDouble).orElse(0.0);
  }

  public void logWritten(long nanos) {
    logWrite.record(nanos, TimeUnit.NANOSECONDS);
    etcdFsync.record(nanos, TimeUnit.NANOSECONDS);
  }

  private record RequestKind(String method, int statusClass) {}

  /** Records a completed request on the client port. */
  public void request(String method, int status, long nanos) {
    requestTimers
        .computeIfAbsent(
            new RequestKind(method, status / 100),
            kind ->
                RequestMetrics.timer("raft.http.requests", "Requests on the client port")
                    .tags("method", kind.method(), "outcome", kind.statusClass() + "xx")
                    .register(registry))
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  public void count(Notice notice) {
    switch (notice) {
      case Notice.RoleChanged changed -> {
        if (changed.to() == Role.LEADER) {
          elected.increment();
        }
      }
      case Notice.LeaderChanged changed -> {
        if (changed.leader().isPresent()) {
          leaderChanges.increment();
        }
      }
      case Notice.ElectionStarted started -> {
        if (!started.preVote()) {
          electionsStarted.increment();
        }
      }
      case Notice.LogTruncated _ -> truncations.increment();
      case Notice.SnapshotSendStarted _ -> snapshotsSent.increment();
      case Notice.SnapshotInstalled _ -> snapshotsInstalled.increment();
      case Notice.MessageRefused _ -> refusedMessages.increment();
      case Notice.ConfigurationChanged _,
          Notice.ConfigurationCommitted _,
          Notice.SlowLeaderHandsOver _,
          Notice.Violation _,
          Notice.Retired _ -> {}
    }
  }

  /** Returns all metrics in Prometheus' text format. */
  public String scrape() {
    beforeScrape.forEach(Runnable::run);
    List<MultiGauge.Row<?>> rows =
        node.member().stream()
            .map(RaftMember::status)
            .<MultiGauge.Row<?>>flatMap(status ->
                status.peers().stream()
                    .map(peer ->
                        MultiGauge.Row.of(
                            Tags.of("peer", peer.member().name()),
                            Math.max(0, status.lastIndex() - peer.matchIndex()))))
            .toList();
    peerLag.register(rows, true);
    return registry.scrape();
  }
}
