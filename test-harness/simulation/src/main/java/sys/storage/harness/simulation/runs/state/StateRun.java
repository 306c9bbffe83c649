package sys.storage.harness.simulation.runs.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;

/**
 * Members with different settings apply one log, restart, and are restored from old backups. The
 * invariants:
 *
 * <ul>
 *   <li>StatesAgree: the same entry has the same reply and leaves the same state on every member.
 *   <li>RevisionsAreUsedOnce: a cluster restored from another cluster's data never reuses a
 *       revision. Watches on old revisions are told that those revisions were compacted.
 *   <li>RightsComeFirst: a duplicate write gets only a reply that its user is allowed to see.
 *   <li>SessionsApplyOnce: a member that restarted from a snapshot does not execute a retry again.
 *   <li>OldEntriesKeepTheirEffect: a transaction that earlier releases refuse for its size is
 *       refused at their feature levels.
 * </ul>
 *
 * <p>Each run ends with a {@link QuotaRun}, a {@link HolderRun} and a {@link DeletionRun}.
 */
public final class StateRun {

  private static final int MEMBERS = 3;
  private static final int ENTRIES_BEFORE = 20;
  private static final int ENTRIES = 250;
  private static final int FORMER_MAX_OPERATIONS = 128;

  /** Each member retains this much more history than the one before it. */
  private static final long RETAINED_BYTES = 4_000;

  private final long seed;
  private final Draws draws;
  private final StateCommands commands;
  private final List<Replica> replicas = new ArrayList<>();
  private final Set<Long> used = new HashSet<>();
  private Optional<Replica.Backup> backup = Optional.empty();
  private Optional<StateCommands.Asked> lastSessionWrite = Optional.empty();
  private long newestUsed;
  private long wallNanos;

  public StateRun(long seed) {
    this.seed = seed;
    this.draws = Choices.of(seed).of("states");
    this.commands = new StateCommands(draws);
    this.wallNanos = TimeUnit.DAYS.toNanos(21_000);
  }

  /**
   * @throws Violation if an invariant is violated
   */
  public void run() {
    for (int member = 0; member < MEMBERS; member++) {
      var retention =
          new HistoryRetention(Duration.ofMinutes(1), member * RETAINED_BYTES, Long.MAX_VALUE);
      replicas.add(new Replica(settings(), retention));
    }
    try {
      execute(
          Entry.Kind.FEATURE_LEVEL,
          new ReplicatedSettings(FeatureLevel.USERS.number(), settings()));
      for (int i = 0; i < ENTRIES_BEFORE; i++) {
        execute(commands.put());
      }
      execute(
          Entry.Kind.FEATURE_LEVEL,
          new ReplicatedSettings(FeatureLevel.REPLICATED_SETTINGS.number(), settings()));
      executeAtFormerLimit();
      commands.users().forEach(this::execute);
      for (int i = 0; i < ENTRIES; i++) {
        step();
      }
    } finally {
      replicas.forEach(Replica::close);
    }
    new QuotaRun(seed).run();
    new HolderRun(seed).run();
    new DeletionRun(seed).run();
  }

  /**
   * Short, random history limits, so that compaction is frequent and the members' settings differ.
   */
  private HistoryLimits settings() {
    return new HistoryLimits(draws.between(0, 40), draws.between(100, 5_000));
  }

  private void executeAtFormerLimit() {
    int operations = FORMER_MAX_OPERATIONS + draws.below(2);
    long before = replicas.getFirst().state().revision();
    execute(commands.puts(operations));
    boolean wrote = replicas.getFirst().state().revision() > before;
    require(
        wrote == (operations <= FORMER_MAX_OPERATIONS),
        "OldEntriesKeepTheirEffect",
        "earlier releases decide otherwise on " + operations + " operations");
  }

  private void step() {
    int what = draws.below(100);
    if (what < 4) {
      execute(
          Entry.Kind.FEATURE_LEVEL,
          new ReplicatedSettings(FeatureLevel.HIGHEST, draws.pick(replicas).settings()));
    } else if (what < 10) {
      Replica replica = draws.pick(replicas);
      replica.restore(replica.backup(), settings());
      lastSessionWrite.ifPresent(this::retry);
    } else if (what < 13) {
      backup = Optional.of(draws.pick(replicas).backup());
    } else if (what < 15 && backup.isPresent()) {
      beginNewCluster(backup.get());
    } else {
      execute(commands.any(replicas.getFirst().state()));
    }
  }

  /** Restores a new cluster from a backup. The backup is kept and may be restored again later. */
  private void beginNewCluster(Replica.Backup from) {
    // Restores that follow each other within minutes are the hard case.
    wallNanos += TimeUnit.SECONDS.toNanos(draws.between(1, 300));
    replicas.forEach(replica -> replica.restore(from, settings()));
    lastSessionWrite = Optional.empty(); // The backup may be older than that write.
    execute(Entry.Kind.FEATURE_LEVEL, ReplicatedSettings.ofNewCluster(settings(), wallNanos));
    for (Replica replica : replicas) {
      for (long old : List.of(1L, newestUsed, newestUsed + 1)) {
        require(
            old < replica.state().firstWatched(),
            "RevisionsAreUsedOnce",
            "a watch of the former cluster goes on from revision " + old);
      }
    }
  }

  private void execute(Entry.Kind kind, ReplicatedSettings rules) {
    var _ = reply(kind, rules.encode());
  }

  private void execute(StateCommands.Asked asked) {
    long before = replicas.getFirst().state().revision();
    byte[] reply = reply(Entry.Kind.COMMAND, asked.command());
    require(asked.mayHave(reply), "RightsComeFirst", "another user's answer to " + asked.user());
    long after = replicas.getFirst().state().revision();
    if (after > before) {
      require(used.add(after), "RevisionsAreUsedOnce", "revision " + after + " is given out again");
      newestUsed = after;
      if (asked.inSession()) {
        lastSessionWrite = Optional.of(asked);
      }
    }
  }

  /** Comparing the members would miss a second execution if all of them had lost the session. */
  private void retry(StateCommands.Asked write) {
    long before = replicas.getFirst().state().revision();
    Entry entry = next(Entry.Kind.COMMAND, write.command());
    List<byte[]> replies = apply(entry);
    require(
        replicas.stream().allMatch(replica -> replica.state().revision() == before),
        "SessionsApplyOnce",
        "a retry was executed again at " + entry);
    requireAgreement(entry, replies);
  }

  private byte[] reply(Entry.Kind kind, byte[] payload) {
    Entry entry = next(kind, payload);
    List<byte[]> replies = apply(entry);
    requireAgreement(entry, replies);
    return replies.getFirst();
  }

  private Entry next(Entry.Kind kind, byte[] payload) {
    long index = replicas.getFirst().state().appliedIndex() + 1;
    return Entry.create(index, 1, index, kind, payload);
  }

  private List<byte[]> apply(Entry entry) {
    return replicas.stream().map(replica -> replica.execute(entry)).toList();
  }

  private void requireAgreement(Entry entry, List<byte[]> replies) {
    for (int member = 1; member < MEMBERS; member++) {
      require(
          Arrays.equals(replies.get(member), replies.getFirst()),
          "StatesAgree",
          "another reply to " + entry);
      require(
          replicas.get(member).state().hash().equals(replicas.getFirst().state().hash()),
          "StatesAgree",
          "another state after " + entry);
    }
  }

  private void require(boolean holds, String invariant, String text) {
    if (!holds) {
      throw new Violation(invariant, "seed " + seed + " of states: " + text);
    }
  }
}
