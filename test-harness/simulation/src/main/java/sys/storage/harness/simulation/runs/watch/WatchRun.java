package sys.storage.harness.simulation.runs.watch;

import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.runs.state.Replica;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;

/**
 * Simulates watches on members that each apply the same log at their own pace. Members fall behind,
 * restart from an old snapshot, and receive newer snapshots. Clients watch on any member, lose
 * their connections and resume elsewhere. The history is compacted throughout. No {@link Guarantee}
 * may be broken, and every client must have seen every change by the end.
 */
public final class WatchRun {

  private static final int MEMBERS = 3;
  private static final int CLIENTS = 3;
  private static final int STEPS = 300;

  /** The probability that the log advances while a client is reading, as with a slow client. */
  private static final double SLOWNESS = 0.3;

  private final long seed;
  private final Draws draws;
  private final WatchedLog log;
  private final List<Replica> members = new ArrayList<>();
  private final List<Replica.Backup> snapshots = new ArrayList<>();
  private final List<StreamClient> clients = new ArrayList<>();
  private boolean calm;

  public WatchRun(long seed) {
    this.seed = seed;
    this.draws = Choices.of(seed).of("watches");
    this.log = new WatchedLog(draws);
  }

  /**
   * @throws Violation when a watch breaks a guarantee
   */
  public void run() {
    try {
      // Without room for pinned history, watches fall behind and are cancelled.
      boolean roomy = draws.chance(0.5);
      var pinned = roomy ? HistoryPins.Limits.DEFAULTS : new HistoryPins.Limits(0, Long.MAX_VALUE);
      for (int member = 0; member < MEMBERS; member++) {
        members.add(new Replica(log.history(), pinned));
        snapshots.add(members.getLast().backup());
      }
      for (int client = 0; client < CLIENTS; client++) {
        clients.add(
            new StreamClient("client " + client, log, draws, roomy, this::whileAClientReads));
      }
      for (int i = 0; i < STEPS; i++) {
        step();
      }
      calmDown();
      judge();
    } finally {
      members.forEach(Replica::close);
    }
  }

  private void step() {
    int what = draws.below(100);
    int member = draws.below(MEMBERS);
    if (what < 35) {
      log.grow();
    } else if (what < 60) {
      execute(member, draws.between(1, 10));
    } else if (what < 90) {
      draws.pick(clients).follow(member, members.get(member).state());
    } else if (what < 93) {
      draws.pick(clients).loseConnection();
    } else if (what < 96) {
      snapshots.set(member, members.get(member).backup());
    } else if (what < 98) {
      restart(member);
    } else {
      sendSnapshot(member);
    }
  }

  private void execute(int member, long entries) {
    Replica replica = members.get(member);
    long index = replica.state().appliedIndex();
    for (long end = Math.min(log.end(), index + entries); index < end; index++) {
      var _ = replica.execute(log.entry(index + 1));
    }
  }

  /** Restarts a member from its last snapshot, so that it must apply the later entries again. */
  private void restart(int member) {
    clients.forEach(client -> client.loseConnectionTo(member));
    members.get(member).restore(snapshots.get(member), log.history());
  }

  /** Sends the member a newer snapshot, if a random member has one. Its watches stay open. */
  private void sendSnapshot(int member) {
    Replica from = members.get(draws.below(MEMBERS));
    if (from.state().appliedIndex() > members.get(member).state().appliedIndex()) {
      members.get(member).receive(from.backup());
      clients.forEach(client -> client.skippedEntries(member));
    }
  }

  private void whileAClientReads(int member) {
    if (!calm && draws.chance(SLOWNESS)) {
      log.grow();
      execute(member, draws.between(1, 20));
    }
  }

  /** All members catch up, and so do all clients. */
  private void calmDown() {
    calm = true;
    followUntilNothingIsNew();
    // A watch that starts at the next revision gets no progress notification, so write once more.
    log.write();
    followUntilNothingIsNew();
    for (StreamClient client : clients) {
      client.askForProgress();
      client.requireSeenUpTo(log.revision());
    }
  }

  private void followUntilNothingIsNew() {
    for (int member = 0; member < MEMBERS; member++) {
      execute(member, log.end());
    }
    for (StreamClient client : clients) {
      // Two rounds: a watch on a compacted revision ends, and the next watch resumes from there.
      for (int turn = 0; turn < 2; turn++) {
        int member = draws.below(MEMBERS);
        client.followCalmly(member, members.get(member).state());
      }
    }
  }

  private void judge() {
    var judge = new WatchJudge(log.writes());
    for (StreamClient client : clients) {
      for (Watched watch : client.watched()) {
        judge
            .judge(watch)
            .ifPresent(breach -> {
              throw violation(breach);
            });
      }
    }
  }

  private Violation violation(Breach breach) {
    return new Violation(
        invariant(breach.guarantee()), "seed " + seed + " of watches: " + breach.text());
  }

  /** For example {@code WatchesAreOrdered}. */
  public static String invariant(Guarantee guarantee) {
    String name = guarantee.toString();
    return "WatchesAre" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }
}
