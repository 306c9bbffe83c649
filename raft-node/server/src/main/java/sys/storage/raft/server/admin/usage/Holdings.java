package sys.storage.raft.server.admin.usage;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.resources.fairness.Allowance;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Ledger;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.state.execution.session.RecentSessions;
import sys.storage.raft.engine.state.execution.session.Retention;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.server.process.telemetry.NodeMetrics;

/** Shows who holds a member's limits: in its log, its metrics and the usage report. Thread-safe. */
public final class Holdings {

  private static final Logger log = LoggerFactory.getLogger(Holdings.class);

  /** The alert RaftLimitAlmostReached has the same threshold. */
  private static final double NEAR = 0.8;

  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  private static final List<ToLongFunction<UsageReport.Holding>> COLUMNS =
      List.of(
          UsageReport.Holding::memoryBytes,
          UsageReport.Holding::connections,
          UsageReport.Holding::watches,
          UsageReport.Holding::leases,
          UsageReport.Holding::sessions);

  private final ReadableState state;
  private final long mostLeases;
  private final Retention retention;
  private final LongSupplier clock;
  private final List<Allowance> local = new CopyOnWriteArrayList<>();
  private final Map<Limit, Long> warnedNanos = new EnumMap<>(Limit.class);
  private volatile Supplier<Map<Holder, Long>> etcdWatches = Map::of;
  private long sessionSecond;
  private long sessionNanos;

  /** The clock counts nanoseconds. */
  public Holdings(ReadableState state, MemoryAccount account, LongSupplier clock) {
    this.state = state;
    this.mostLeases = account.limits().leases();
    this.retention = Retention.BY_LEVEL.getLast().within(account.limits().sessions());
    this.clock = clock;
    local.add(account.pool(Share.CONNECTIONS).longLived());
  }

  /** Adds a limit of one of this member's ports. */
  public void add(Allowance limit) {
    local.add(limit);
  }

  /** These watches have no limit besides the memory that they take. */
  public void countWatchesOfEtcdApi(Supplier<Map<Holder, Long>> watches) {
    etcdWatches = watches;
  }

  private Stream<Allowance> replicated() {
    return Stream.of(
        new Allowance(Limit.LEASES, mostLeases, state.leaseHolders()),
        new Allowance(Limit.SESSIONS, retention.maxSessions(), sessions()));
  }

  /** The state has no clock, so it counts the sessions of a flood until the next write with one. */
  private synchronized Ledger sessions() {
    RecentSessions recent = state.recentSessions();
    if (recent.firstSecond() != sessionSecond) {
      sessionSecond = recent.firstSecond();
      sessionNanos = clock.getAsLong();
    }
    long quietMillis = TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - sessionNanos);
    return quietMillis > retention.guaranteedMillis() ? new Ledger() : recent.holders();
  }

  private Stream<Allowance> all() {
    return Stream.concat(local.stream(), replicated());
  }

  private static Optional<Map.Entry<Holder, Long>> culprit(Allowance limit) {
    return limit.usedRatio() > NEAR ? limit.largest() : Optional.empty();
  }

  private static String text(Allowance limit, Map.Entry<Holder, Long> largest) {
    return limit.limit().holding(largest.getKey(), largest.getValue(), limit.most());
  }

  /** Logs the largest holder of each limit that is nearly reached. Call this periodically. */
  public synchronized void warn() {
    long now = clock.getAsLong();
    for (Allowance limit : all().toList()) {
      Long last = warnedNanos.get(limit.limit());
      if (last == null || now - last >= WARNING_INTERVAL.toNanos()) {
        culprit(limit)
            .ifPresent(largest -> {
              warnedNanos.put(limit.limit(), now);
              log.warn(
                  "a limit is {} % used, and its largest holder is refused first: {}. Repair or restart that client, or give the member more memory",
                  Math.round(100 * limit.usedRatio()), text(limit, largest));
            });
      }
    }
  }

  /** Anyone can read the metrics, so they name a holder only while the alert needs it. */
  public void showIn(NodeMetrics metrics) {
    MultiGauge gauge =
        MultiGauge.builder("raft.limit.used.ratio")
            .description(
                "Used part of a limit that clients share; above 0.8, with its largest holder")
            .register(metrics.registry());
    metrics.beforeScrape(
        () -> gauge.register(all().<MultiGauge.Row<?>>map(Holdings::row).toList(), true));
  }

  private static MultiGauge.Row<?> row(Allowance limit) {
    String holder = culprit(limit).map(it -> it.getKey().text()).orElse("");
    return MultiGauge.Row.of(
        Tags.of("limit", limit.limit().label(), "holder", holder), limit.usedRatio());
  }

  List<UsageReport.NearLimit> nearLimitsOfPorts(String member) {
    return near(member, local.stream());
  }

  List<UsageReport.NearLimit> nearLimitsOfState(String member) {
    return near(member, replicated());
  }

  private static List<UsageReport.NearLimit> near(String member, Stream<Allowance> limits) {
    return limits
        .flatMap(limit ->
            culprit(limit).stream()
                .map(largest ->
                    new UsageReport.NearLimit(
                        member,
                        limit.limit().label(),
                        limit.usedRatio(),
                        largest.getKey().text(),
                        text(limit, largest))))
        .toList();
  }

  /** Returns what only this member knows. A holder can have several rows. */
  Stream<UsageReport.Holding> ofPorts() {
    return Stream.concat(
        local.stream().flatMap(it -> rows(it.limit(), it.ledger().byHolder())),
        rows(Limit.HTTP_WATCHES, etcdWatches.get()));
  }

  /** Returns what is the same on all members. */
  Stream<UsageReport.Holding> ofState() {
    return replicated().flatMap(it -> rows(it.limit(), it.ledger().byHolder()));
  }

  private static Stream<UsageReport.Holding> rows(Limit column, Map<Holder, Long> amounts) {
    return amounts.entrySet().stream()
        .filter(it -> it.getValue() > 0)
        .map(it -> row(column, it.getKey().text(), it.getValue()));
  }

  private static UsageReport.Holding row(Limit column, String holder, long amount) {
    return switch (column) {
      case ETCD_CONNECTIONS, HTTP_CONNECTIONS, METRICS_CONNECTIONS ->
          new UsageReport.Holding(holder, amount, 0, 0, 0, 0);
      case HTTP_WATCHES, EVENT_STREAMS -> new UsageReport.Holding(holder, 0, amount, 0, 0, 0);
      case LEASES -> new UsageReport.Holding(holder, 0, 0, amount, 0, 0);
      case SESSIONS -> new UsageReport.Holding(holder, 0, 0, 0, amount, 0);
      case CONNECTION_MEMORY -> new UsageReport.Holding(holder, 0, 0, 0, 0, amount);
    };
  }

  /**
   * Adds up the rows of each holder, and returns the holders with the largest part of any column.
   * The largest holder of each column is among them, even if that makes more rows.
   */
  static List<UsageReport.Holding> largest(Stream<UsageReport.Holding> rows, int count) {
    Collection<UsageReport.Holding> sums =
        rows.collect(
                Collectors.toMap(
                    UsageReport.Holding::holder, it -> it, UsageReport.Holding::plus, TreeMap::new))
            .values();
    var parts = new HashMap<UsageReport.Holding, Double>();
    var leaders = new HashSet<UsageReport.Holding>();
    for (ToLongFunction<UsageReport.Holding> column : COLUMNS) {
      double total = Math.max(1, sums.stream().mapToLong(column).sum());
      sums.forEach(it -> parts.merge(it, column.applyAsLong(it) / total, Math::max));
      sums.stream()
          .filter(it -> column.applyAsLong(it) > 0)
          .max(Comparator.comparingLong(column))
          .ifPresent(leaders::add);
    }
    List<UsageReport.Holding> ranked =
        sums.stream()
            .sorted(Comparator.comparingDouble(it -> -parts.getOrDefault(it, 0d)))
            .toList();
    return Stream.concat(ranked.stream().limit(count), ranked.stream().filter(leaders::contains))
        .distinct()
        .toList();
  }
}
