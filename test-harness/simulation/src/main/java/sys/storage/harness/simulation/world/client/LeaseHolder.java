package sys.storage.harness.simulation.world.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.coverage.RareWatch;
import sys.storage.harness.simulation.invariant.LeasesEndInTime;
import sys.storage.harness.simulation.invariant.RenewedLeasesLive;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.LeaseCommand;
import sys.storage.harness.simulation.world.node.LeaseCommand.Attach;
import sys.storage.harness.simulation.world.node.LeaseCommand.Grant;
import sys.storage.harness.simulation.world.node.LeaseCommand.Revoke;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.RegisterMachine;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.store.lease.RenewalResult;

/**
 * A client that holds one lease at a time. It acquires the lease, attaches keys, renews it in time
 * or too late, and revokes it. It then acquires another lease, often with the same ID.
 */
public final class LeaseHolder implements BackgroundClient {

  private static final int NUMBERS = 3;
  private static final int LONGEST_SECONDS = 2;
  private static final double SECOND = 1e9;

  private static final double ATTACH_SHARE = 0.1;
  private static final double GIVE_BACK_SHARE = 0.05;

  /** The probability of reusing the ID of a lease that the client has just revoked. */
  private static final double AGAIN_SHARE = 0.7;

  /** The probability that the client stays silent until its lease has expired or nearly expired. */
  private static final double SILENCE_SHARE = 0.2;

  /** The probability that the client renews just before the promised time ends. */
  private static final double LAST_MOMENT_SHARE = 0.15;

  /** The probability that a request goes to a random member instead of the known leader. */
  private static final double WANDER_SHARE = 0.4;

  private static final Duration LEADER_WAIT = Duration.ofMillis(1_500);

  private final String name;
  private final SimulatedCluster cluster;
  private final long timeoutNanos;
  private final LeasesEndInTime leases;
  private final RenewedLeasesLive renewals;
  private final RareWatch rare;
  private final ClientWatch watch;
  private final Draws draws;
  private final long firstId;

  private long id;
  private long seconds = 1;

  /** Whether there is a lease, as far as the client knows. */
  private boolean holds;

  /** The leader that last granted or renewed the lease. */
  private Optional<MemberId> promisedBy = Optional.empty();

  private Optional<String> leader = Optional.empty();
  private long attempt;
  private boolean stopped;

  /**
   * @param number the number of this holder among the run's lease holders
   * @param timeoutNanos how long the client waits for an answer
   */
  public LeaseHolder(
      int number,
      SimulatedCluster cluster,
      long timeoutNanos,
      LeasesEndInTime leases,
      RenewedLeasesLive renewals,
      RareWatch rare,
      ClientWatch watch,
      Draws draws) {
    this.name = "lease-holder-" + number;
    this.firstId = (long) NUMBERS * number;
    this.cluster = cluster;
    this.timeoutNanos = timeoutNanos;
    this.leases = leases;
    this.renewals = renewals;
    this.rare = rare;
    this.watch = watch;
    this.draws = draws;
  }

  @Override
  public void start() {
    pause();
  }

  @Override
  public void calmDown(long nanos) {
    // Nothing to change: this client sends few requests and already prefers members that answer.
  }

  @Override
  public void stop() {
    stopped = true;
  }

  /** Also waits for all leases to end, because a lease that is no longer renewed must expire. */
  @Override
  public boolean isIdle() {
    return stopped && leases.allEnded();
  }

  /** Waits either long enough for the lease to expire, or briefly enough to renew it in time. */
  private void pause() {
    double share =
        draws.chance(SILENCE_SHARE) ? draws.fraction(0.95, 1.3) : draws.fraction(0.02, 0.3);
    if (draws.chance(LAST_MOMENT_SHARE)) {
      share = draws.fraction(0.95, 1);
    }
    cluster.timeline().after((long) (share * seconds * SECOND), this::act);
  }

  private void act() {
    if (stopped) {
      return;
    }
    if (!holds) {
      choose();
      order(new Grant(id, seconds));
    } else if (draws.chance(ATTACH_SHARE)) {
      order(new Attach(id, draws.below(RegisterMachine.KEYS)));
    } else if (draws.chance(GIVE_BACK_SHARE)) {
      order(new Revoke(id, false));
    } else {
      renew();
    }
  }

  private void choose() {
    id = firstId + draws.below(NUMBERS);
    seconds = draws.between(1, LONGEST_SECONDS);
  }

  private void order(LeaseCommand command) {
    long sent = cluster.timeline().nowNanos();
    ask(
        command.toString(),
        (member, asked) ->
            member
                .store()
                .execute(
                    command,
                    Duration.ofNanos(timeoutNanos),
                    result -> {
                      long decided = decidedNanos(member, sent);
                      answer(member, asked, () -> told(member, command, result, sent, decided));
                    }));
    // Assume that the lease exists, whatever the outcome. The next renewal will find out.
    holds = true;
  }

  private void told(
      SimulatedMember member,
      LeaseCommand command,
      CommandResult result,
      long sentNanos,
      long decidedNanos) {
    boolean done =
        result instanceof CommandResult.Executed executed && LeaseCommand.isDone(executed.reply());
    if (done && command instanceof Grant) {
      promised(member, seconds, sentNanos, decidedNanos);
    }
    watch.answered(name, done ? "done" : "refused");
    if (done && command instanceof Revoke) {
      if (!draws.chance(AGAIN_SHARE)) {
        choose();
      }
      order(new Grant(id, seconds));
    } else {
      pause();
    }
  }

  private void renew() {
    long sent = cluster.timeline().nowNanos();
    long lease = id;
    ask("renew " + lease, (member, asked) -> renewAt(member, asked, lease, sent));
  }

  private void renewAt(SimulatedMember member, long asked, long lease, long sentNanos) {
    RenewedLeasesLive.Renewal renewal = renewals.arrived(member.id(), lease);
    member
        .store()
        .renew(
            lease,
            LEADER_WAIT,
            begun -> {
              renewal.attempted(member.status(), begun);
              if (!begun.isDone() && !leads(member)) {
                leases.renewed(lease); // The leader's response may be lost.
              }
            },
            result -> {
              renewal.answered();
              renewed(member, asked, lease, result, sentNanos);
            });
  }

  /** Handles the outcome of a renewal on the member, before the answer is sent to the client. */
  private void renewed(
      SimulatedMember member, long asked, long renewed, RenewalResult renewal, long sentNanos) {
    switch (renewal) {
      case RenewalResult.Renewed(long granted) -> {
        leases.renewed(renewed);
        if (leads(member)) {
          leases.accepted(member.id(), member.status().term(), renewed, sentNanos);
        }
        long decided = decidedNanos(member, sentNanos);
        answer(
            member,
            asked,
            () -> {
              promised(member, granted, sentNanos, decided);
              watch.answered(name, "renewed for %d s".formatted(granted));
              pause();
            });
      }
      case RenewalResult.Over() -> {
        // A follower may get a late response about an older lease with the same ID.
        if (leads(member) || attempt == asked) {
          leases.denied(member.id(), renewed);
        }
        rare.saw(
            leases.isAlive(renewed)
                ? Rare.CLIENT_LEASE_RENEWED_BESIDE_ITS_REVOCATION
                : Rare.CLIENT_LEASE_RENEWED_TOO_LATE);
        answer(
            member,
            asked,
            () -> {
              holds = false;
              watch.answered(name, "over");
              act();
            });
      }
      case RenewalResult.NotLeading() -> refuse(member, asked);
    }
  }

  private static boolean leads(SimulatedMember member) {
    return member.status().role() == Role.LEADER;
  }

  /** A leader answers at once. A follower's answer may be as old as the request. */
  private long decidedNanos(SimulatedMember member, long sentNanos) {
    return leads(member) ? cluster.timeline().nowNanos() : sentNanos;
  }

  private void promised(SimulatedMember member, long granted, long sentNanos, long decidedNanos) {
    leases.acknowledged(member.id(), id, granted, sentNanos, decidedNanos);
    MemberId promising = member.status().leader().orElse(member.id());
    if (promisedBy.filter(before -> !before.equals(promising)).isPresent()) {
      rare.saw(Rare.CLIENT_LEASE_RENEWED_BY_ANOTHER_LEADER);
    }
    promisedBy = Optional.of(promising);
    leader = Optional.of(promising.name());
  }

  /** Handles a request on a member. It also receives the number of the client's attempt. */
  @FunctionalInterface
  private interface AtMember {
    void answer(SimulatedMember member, long asked);
  }

  private void ask(String request, AtMember atMember) {
    long asked = ++attempt;
    watch.began(name, request);
    String node = draws.chance(WANDER_SHARE) ? anyNode() : leader.orElseGet(this::anyNode);
    Consumer<SimulatedMember> served = member -> atMember.answer(member, asked);
    cluster.network().carry(name, node, () -> cluster.machine(node).serve(served));
    cluster
        .timeline()
        .after(
            timeoutNanos,
            () -> {
              if (attempt == asked) {
                attempt++;
                leader = Optional.empty();
                act();
              }
            });
  }

  private String anyNode() {
    List<Machine> all = List.copyOf(cluster.machines());
    return draws.pick(all).name();
  }

  private void refuse(SimulatedMember member, long asked) {
    Optional<String> known = member.status().leader().map(MemberId::name);
    answer(
        member,
        asked,
        () -> {
          leader = known;
          cluster.timeline().after(timeoutNanos / 4, this::act);
        });
  }

  private void answer(SimulatedMember member, long asked, Runnable heard) {
    cluster
        .network()
        .carry(
            member.id().name(),
            name,
            () -> {
              if (attempt == asked) {
                attempt++;
                heard.run();
              }
            });
  }
}
