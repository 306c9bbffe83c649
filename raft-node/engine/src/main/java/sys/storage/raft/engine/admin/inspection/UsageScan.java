package sys.storage.raft.engine.admin.inspection;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.engine.admin.inspection.Grouping.Group;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.keyspace.history.Timeline;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.ReadableState;

/**
 * Adds up the keys and the history below a prefix, in a fixed amount of memory. If there are too
 * many groups, a first pass finds those that stand out, and a second pass counts those exactly. Not
 * thread-safe.
 */
public final class UsageScan {
  public static final int MAX_ROWS = 200;
  private static final int MAX_GROUPS = 1024;
  private static final long RATE_MILLIS = 10_000;

  private static final Comparator<Sums> LARGEST_FIRST =
      Comparator.comparingLong((Sums it) -> -(it.bytes + it.historyBytes))
          .thenComparing(it -> it.group.name(), ByteString.unsignedLexicographicalComparator());

  /**
   * Besides the largest groups, one is shown if it has this part of the keys, writes or watches.
   */
  private static final int NOTABLE_PART = 10;

  /** A smaller count explains no problem, whatever its part. */
  private static final int NOTABLE_COUNT = 20;

  private static final List<ToLongFunction<Sums>> COUNTS =
      List.of(it -> it.keys, it -> it.writes, it -> it.watches);

  private final Grouping grouping;
  private final long revision;
  private final List<QuotaStatus> quotas;
  private final Map<Group, Sums> groups = new HashMap<>();
  private final Sums rest = new Sums(new Group(ByteString.EMPTY, false));
  private final Map<ByteString, Long> watches;
  private final long rateAfter;
  private final double rateSeconds;

  /**
   * What the first pass has dropped, which still belongs to the totals that make a group notable.
   */
  private final Sums discarded = new Sums(new Group(ByteString.EMPTY, false));

  private boolean overflowed;
  private boolean groupsAreFixed;

  /** Neighbouring keys usually share their directory, which saves the lookup. */
  private Sums last = rest;

  private static final class Sums {
    private final Group group;
    private long keys;
    private long bytes;
    private long historyBytes;
    private long writes;
    private long watches;

    private Sums(Group group) {
      this.group = group;
    }

    private void add(Sums other) {
      keys += other.keys;
      bytes += other.bytes;
      historyBytes += other.historyBytes;
      writes += other.writes;
      watches += other.watches;
    }
  }

  /**
   * Counts the newest revision. Holds the state's lock only for one slice at a time.
   *
   * @param watches the number of watches by the key at which their range begins
   */
  public UsageScan(
      ReadableState state, ByteString prefix, int rows, Map<ByteString, Long> watches, Instant now)
      throws EtcdFailure {
    this.watches = watches;
    try (PinnedRevision pinned = EtcdRangeReader.found(state.pin(OptionalLong.empty()))) {
      revision = pinned.revision();
      quotas =
          state
              .quotas()
              .counters()
              .filter(it -> overlap(prefix, ByteString.copyFrom(it.quota().prefix().bytes())))
              .map(Quotas.Counter::status)
              .sorted(Comparator.comparingDouble(QuotaStatus::share).reversed())
              .limit(rows)
              .toList();
      grouping = Grouping.below(prefix, pinned);
      Optional<Timeline> times = state.timeline();
      long since =
          Math.max(
              now.toEpochMilli() - RATE_MILLIS,
              times.map(it -> it.reachedAt(state.firstWatched() - 1)).orElse(0L));
      rateAfter = times.isPresent() ? times.get().revisionAt(since).orElseThrow() : revision;
      rateSeconds = Math.max(1, now.toEpochMilli() - since) / 1e3;
      count(pinned);
      List<Sums> dropped = keepLargestAndNotable(rows);
      groupsAreFixed = true;
      if (overflowed) {
        groups.replaceAll((group, _) -> new Sums(group));
        count(pinned);
      } else {
        dropped.forEach(rest::add);
      }
    }
  }

  private void count(PinnedRevision pinned) throws EtcdFailure {
    KeyRange range = Pages.range(grouping.prefix());
    watches.forEach((start, count) -> {
      if (start.startsWith(grouping.prefix())) {
        sumsOf(start).watches += count;
      }
    });
    pinned.forEachChange(change -> {
      if (range.contains(change.key())) {
        Sums sums = sumsOf(Pages.bytes(change.key()));
        sums.historyBytes += change.bytes();
        sums.writes += change.revision() > rateAfter ? 1 : 0;
      }
    });
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = pinned.read(range, after, Values.NEEDED);
      for (KeyValue version : slice.items()) {
        Sums sums = sumsOf(Pages.bytes(version.key()));
        sums.keys++;
        sums.bytes += version.key().bytes().length + version.value().bytes().length;
      }
      after = slice.resumeAfter();
    } while (after.isPresent());
  }

  private Sums sumsOf(ByteString key) {
    if (last.group.directory() && key.startsWith(last.group.name())) {
      return last;
    }
    if (groups.size() == MAX_GROUPS) {
      overflowed = true;
      keepLargestAndNotable(MAX_ROWS).forEach(discarded::add);
    }
    Group group = grouping.of(key);
    last =
        groupsAreFixed
            ? groups.getOrDefault(group, rest)
            : groups.computeIfAbsent(group, Sums::new);
    return last;
  }

  /** Returns the groups that were dropped. */
  private List<Sums> keepLargestAndNotable(int count) {
    var total = new Sums(discarded.group);
    total.add(discarded);
    groups.values().forEach(total::add);
    List<Sums> dropped =
        groups.values().stream()
            .sorted(LARGEST_FIRST)
            .skip(count)
            .filter(it -> !isNotable(it, total))
            .toList();
    dropped.forEach(sums -> groups.remove(sums.group));
    last = rest;
    return dropped;
  }

  private static boolean isNotable(Sums sums, Sums total) {
    return COUNTS.stream()
        .anyMatch(count ->
            count.applyAsLong(sums)
                >= Math.max(NOTABLE_COUNT, count.applyAsLong(total) / NOTABLE_PART));
  }

  public UsageReport report(
      List<UsageReport.Client> clients,
      List<UsageReport.Holding> holders,
      List<UsageReport.NearLimit> limits,
      List<String> notes) {
    var total = new Sums(new Group(grouping.prefix(), true));
    groups.values().forEach(total::add);
    total.add(rest);
    return new UsageReport(
        EtcdRevisions.toEtcd(revision),
        groups.values().stream().sorted(LARGEST_FIRST).map(this::row).toList(),
        row(rest),
        row(total),
        quotas,
        clients,
        holders,
        limits,
        notes);
  }

  private UsageReport.Row row(Sums sums) {
    return new UsageReport.Row(
        KeyText.of(sums.group.name()),
        sums.group.directory(),
        sums.keys,
        sums.bytes,
        sums.historyBytes,
        sums.writes / rateSeconds,
        sums.watches);
  }

  private static boolean overlap(ByteString one, ByteString other) {
    return one.startsWith(other) || other.startsWith(one);
  }
}
