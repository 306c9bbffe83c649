package sys.storage.harness.simulation.runs.state;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.quota.Amount;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.SetQuotaRequest;

/**
 * Members apply writes under changing quotas, and restart from snapshots. The invariants:
 *
 * <ul>
 *   <li>QuotasCountTheirPrefix: every member has each quota, with counters that equal a scan.
 *   <li>QuotasHold: no command grows a prefix beyond its quota and the slack.
 *   <li>ShrinkingAlwaysWorks: a quota refuses only a command that would exceed it.
 *   <li>WritesAreWhole: a refused command changes nothing, and any other has its whole effect.
 * </ul>
 */
final class QuotaRun {
  private static final int STEPS = 120;
  private static final HistoryLimits HISTORY = new HistoryLimits(3, 20_000);

  private final long seed;
  private final Draws draws;
  private final QuotaCommands commands;
  private final List<Replica> replicas = List.of(new Replica(HISTORY), new Replica(HISTORY));
  private final SortedMap<String, Amount> limits = new TreeMap<>();

  private enum Verdict {
    EXECUTED,
    OVER_QUOTA,
    INVALID
  }

  QuotaRun(long seed) {
    this.seed = seed;
    this.draws = Choices.of(seed).of("quotas");
    this.commands = new QuotaCommands(draws);
  }

  /**
   * @throws Violation if an invariant is violated
   */
  void run() {
    try {
      execute(
          Entry.Kind.FEATURE_LEVEL, new ReplicatedSettings(FeatureLevel.HIGHEST, HISTORY).encode());
      renewLease();
      if (draws.below(4) == 0) {
        execute(Entry.Kind.COMMAND, commands.fill());
      }
      for (int i = 0; i < STEPS; i++) {
        step();
        replicas.forEach(this::checkCounters);
      }
    } finally {
      replicas.forEach(Replica::close);
    }
  }

  private void step() {
    switch (draws.below(40)) {
      case 0, 1, 2, 3 -> setQuota(draws.pick(QuotaCommands.PREFIXES));
      case 4 -> replicas.getLast().receive(draws.pick(replicas).backup());
      case 5 ->
          execute(
              Entry.Kind.FEATURE_LEVEL,
              ReplicatedSettings.ofNewCluster(HISTORY, TimeUnit.DAYS.toNanos(21_000)).encode());
      case 6 -> renewLease();
      default -> write(commands.any());
    }
  }

  /** Ends the lease, which deletes its keys, and grants it again. */
  private void renewLease() {
    execute(
        Entry.Kind.COMMAND,
        EtcdCommand.encode(
            Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(QuotaCommands.LEASE).build()));
    execute(
        Entry.Kind.COMMAND,
        EtcdCommand.encode(
            Kind.LEASE_GRANT,
            LeaseGrantRequest.newBuilder().setID(QuotaCommands.LEASE).setTTL(60).build()));
  }

  /** The limits lie near what the prefix holds, and sometimes below. */
  private void setQuota(String prefix) {
    Amount used = sum(scan(replicas.getFirst()), prefix);
    var limit =
        new Amount(
            draws.below(2) * Math.max(1, used.keys() - 1 + draws.below(5)),
            draws.below(2) * Math.max(1, used.bytes() - 6_000 + draws.below(12_000)));
    limits.put(prefix, limit);
    limits.values().remove(Amount.ZERO);
    execute(
        Entry.Kind.COMMAND,
        EtcdCommand.encode(
            Kind.SET_QUOTA,
            SetQuotaRequest.newBuilder()
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setMaxKeys(limit.keys())
                .setMaxBytes(limit.bytes())
                .build()));
  }

  private void write(QuotaCommands.Write write) {
    NavigableMap<String, Integer> before = scan(replicas.getFirst());
    var after = new TreeMap<>(before);
    write.effect().accept(after);
    boolean exceeds =
        limits.entrySet().stream()
            .anyMatch(it -> exceeds(it.getKey(), it.getValue(), before, after));
    Verdict verdict = verdictOf(write, execute(Entry.Kind.COMMAND, write.command().toByteArray()));
    require(verdict != Verdict.EXECUTED || !exceeds, "QuotasHold", "a write has exceeded a quota");
    require(
        verdict != Verdict.OVER_QUOTA || exceeds,
        "ShrinkingAlwaysWorks",
        "a write that exceeds no quota was refused");
    require(
        scan(replicas.getFirst()).equals(verdict == Verdict.EXECUTED ? after : before),
        "WritesAreWhole",
        "the keys are wrong after the verdict " + verdict);
  }

  /** The rule as the manual states it. */
  private static boolean exceeds(
      String prefix, Amount limit, Map<String, Integer> before, Map<String, Integer> after) {
    Amount old = sum(before, prefix);
    Amount now = sum(after, prefix);
    boolean creates =
        after.keySet().stream().anyMatch(it -> it.startsWith(prefix) && !before.containsKey(it));
    long slack = creates ? 0 : Math.max(4096, limit.bytes() / 20);
    return (limit.keys() > 0 && now.keys() > Math.max(old.keys(), limit.keys()))
        || (limit.bytes() > 0 && now.bytes() > Math.max(old.bytes(), limit.bytes() + slack));
  }

  private static Verdict verdictOf(QuotaCommands.Write write, byte[] reply) {
    if (!EtcdCommand.isOne(write.command().asReadOnlyByteBuffer())) {
      return switch (OutcomeCodec.decode(reply)) {
        case Outcome.Done _ -> Verdict.EXECUTED;
        case Outcome.Rejected it when it.reason() == Outcome.Rejected.Reason.QUOTA_EXCEEDED ->
            Verdict.OVER_QUOTA;
        default -> Verdict.INVALID;
      };
    }
    try {
      var _ = EtcdCommand.responseAt(reply);
      return Verdict.EXECUTED;
    } catch (EtcdFailure refused) {
      return refused.reason() == EtcdFailure.Reason.QUOTA_EXCEEDED
          ? Verdict.OVER_QUOTA
          : Verdict.INVALID;
    }
  }

  private void checkCounters(Replica replica) {
    Map<String, Integer> keys = scan(replica);
    var expected = new ArrayList<QuotaStatus>();
    limits.forEach((prefix, limit) -> {
      Amount used = sum(keys, prefix);
      expected.add(
          new QuotaStatus(prefix, used.keys(), limit.keys(), used.bytes(), limit.bytes(), ""));
    });
    List<QuotaStatus> counted =
        replica.state().quotas().counters().map(Quotas.Counter::status).toList();
    require(
        counted.equals(expected),
        "QuotasCountTheirPrefix",
        "a member has " + counted + " instead of " + expected);
  }

  private static Amount sum(Map<String, Integer> keys, String prefix) {
    return keys.entrySet().stream()
        .filter(it -> it.getKey().startsWith(prefix))
        .map(it -> new Amount(1, (long) it.getKey().length() + it.getValue()))
        .reduce(Amount.ZERO, Amount::plus);
  }

  private static NavigableMap<String, Integer> scan(Replica replica) {
    var keys = new TreeMap<String, Integer>();
    Optional<Key> after = Optional.empty();
    do {
      if (!(replica.state().slice(KeyRange.ALL, after, OptionalLong.empty(), Integer.MAX_VALUE)
          instanceof StateReadResult.Found<Keyspace.Slice>(var slice, long _, long _))) {
        throw new IllegalStateException("the newest revision cannot be read");
      }
      slice.items().forEach(it -> keys.put(it.key().toString(), it.value().bytes().length));
      after = slice.resumeAfter();
    } while (after.isPresent());
    return keys;
  }

  private byte[] execute(Entry.Kind kind, byte[] payload) {
    long index = replicas.getFirst().state().appliedIndex() + 1;
    Entry entry = Entry.create(index, 1, index, kind, payload);
    byte[] reply = replicas.getFirst().execute(entry);
    require(
        Arrays.equals(reply, replicas.getLast().execute(entry))
            && replicas.getFirst().state().hash().equals(replicas.getLast().state().hash()),
        "StatesAgree",
        "the members differ");
    return reply;
  }

  private void require(boolean holds, String invariant, String text) {
    if (!holds) {
      throw new Violation(
          invariant,
          "seed %d of quotas, entry %d: %s"
              .formatted(seed, replicas.getFirst().state().appliedIndex(), text));
    }
  }
}
