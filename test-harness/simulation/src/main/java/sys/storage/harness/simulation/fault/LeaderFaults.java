package sys.storage.harness.simulation.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import sys.storage.harness.simulation.fault.StepTrap.Moment;
import sys.storage.harness.simulation.script.ClientStep;
import sys.storage.harness.simulation.script.MachineStep;
import sys.storage.harness.simulation.script.MessageKind;
import sys.storage.harness.simulation.script.MessageStep;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.script.Traffic;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.raft.core.configuration.MemberId;

/** Faults that produce stale leaders, and elections that more than one candidate might win. */
final class LeaderFaults {

  /** How often a kubelet checks for processes to restart. */
  private static final long RESTART_MILLIS = 100;

  private static final long SLOWEST_SYNC_MILLIS = 60;

  /** The longest election timeout that a user sets, as a multiple of the usual one. */
  static final int LONG_TIMEOUTS = 3;

  /** Members whose timeouts are equal ask for votes within this time. */
  private static final long BOTH_CAMPAIGN_NANOS = 30 * Scene.MILLI;

  private final Scene scene;
  private final DiskFaults disks;
  private final ForeignCalls calls;
  private final Draws draws;

  LeaderFaults(Scene scene, DiskFaults disks, ForeignCalls calls) {
    this.scene = scene;
    this.disks = disks;
    this.calls = calls;
    this.draws = scene.draws();
  }

  /**
   * Restarts the followers with a different election timeout and cuts off the leader, which still
   * has the old one. The leader is cut off either before the restarts, while its lease relies on
   * the followers' earlier responses, or once the restarted followers may vote again.
   */
  List<Step> changeElectionTimeout() {
    long longest = LONG_TIMEOUTS * timeoutMillis();
    long millis = draws.chance(0.6) ? timeoutMillis() : draws.between(timeoutMillis(), longest);
    var steps = new ArrayList<Step>();
    for (String node : scene.machines()) {
      steps.add(new MachineStep.SetElectionTimeout(node, Duration.ofMillis(millis)));
    }
    Optional<String> leader = scene.leaderName();
    if (leader.isEmpty()) {
      return steps;
    }
    boolean atOnce = draws.chance(0.5);
    long restartMillis = 1;
    for (String node : scene.allBut(leader.get())) {
      restartMillis += atOnce ? 0 : draws.between(RESTART_MILLIS, RESTART_MILLIS + timeoutMillis());
      var restart = new MachineStep.Kill(node, Optional.of(Duration.ofMillis(1)));
      scene.after(restartMillis * Scene.MILLI, () -> List.of(restart));
    }
    if (atOnce) {
      readAt(leader.get());
      steps.addAll(isolated(leader.get()));
    } else {
      scene.after(
          (restartMillis + RESTART_MILLIS + longest) * Scene.MILLI,
          () -> {
            readAt(leader.get());
            return isolated(leader.get());
          });
    }
    return steps;
  }

  Step pause(String victim) {
    // The pause can outlast an election, and is often shorter than the clients' timeout.
    return pause(victim, draws.between(1, 5 * timeoutMillis()));
  }

  /** Half of the victims wake up cut off, so that only their own clock can end their lease. */
  List<Step> suspend(String victim) {
    var steps = new ArrayList<Step>();
    long longestMillis = 5 * timeoutMillis();
    if (draws.chance(0.5)) {
      readAt(victim);
      steps.addAll(isolated(victim));
      longestMillis = 2 * timeoutMillis();
    }
    steps.add(
        new MachineStep.Suspend(
            victim, Duration.ofMillis(draws.between(timeoutMillis(), longestMillis))));
    return steps;
  }

  private static Step pause(String victim, long millis) {
    return new MachineStep.Pause(victim, Optional.of(Duration.ofMillis(millis)));
  }

  private long timeoutMillis() {
    return scene.electionTimeoutNanos() / Scene.MILLI;
  }

  /** Crashes the leader, or every member, at a step of a membership change. */
  List<Step> fallInChange() {
    boolean everybody = draws.chance(0.3);
    scene.at(
        draws.pick(Moment.ofChange()),
        draws.skewed(0, 20 * Scene.MILLI),
        leader ->
            everybody
                ? scene.machines().stream().map(disks::stop).toList()
                : List.of(disks.stop(leader.name())));
    return List.of(scene.scale());
  }

  /**
   * Makes the other members elect a new leader while the old one still believes that it leads.
   * Clients can still reach the old leader, which must not give them stale answers.
   */
  List<Step> leaveBehind(String leader) {
    readAt(leader);
    return switch (draws.below(6)) {
      case 0 -> isolated(leader);
      case 1 -> cutOffThenPaused(leader);
      case 2 -> pausedWithOldAnswers(leader);
      case 3 -> deafAfterHandingOver(leader);
      case 4 -> trustsOldAnswers(leader);
      default -> succeededSlowly(leader);
    };
  }

  private void readAt(String leader) {
    for (int tenth = 3; tenth < 25; tenth++) {
      var read = new ClientStep.Read("reader", 0, tenth % 3 > 0, leader);
      scene.after(tenth * scene.electionTimeoutNanos() / 10, () -> List.of(read));
    }
  }

  /** Isolates the leader, and makes a random member campaign as early as it is allowed to. */
  private List<Step> isolated(String leader) {
    String eager = draws.pick(scene.machines());
    var atOnce = Optional.of(Duration.ofMillis(timeoutMillis()));
    return List.of(new MachineStep.ElectionTimeout(eager, atOnce), new NetworkStep.Isolate(leader));
  }

  /**
   * Isolates the leader and crashes its successor soon after the election. The first leader
   * reconnects once a third is elected. Each of the three may then hold an entry of a different
   * term at the same index.
   */
  List<Step> succeedTwice(String leader) {
    scene.at(
        Moment.ELECTED,
        draws.skewed(0, 50 * Scene.MILLI),
        next -> {
          scene.at(Moment.ELECTED, 0, _ -> List.of(new NetworkStep.Heal()));
          return List.of(disks.stop(next.name()));
        });
    return List.of(new NetworkStep.Isolate(leader));
  }

  /** Isolates and then pauses the leader, so that it resumes unaware of its successor. */
  private List<Step> cutOffThenPaused(String leader) {
    scene.after(
        draws.between(1, timeoutMillis()) * Scene.MILLI,
        () -> List.of(pause(leader, draws.between(timeoutMillis() / 2, 3 * timeoutMillis()))));
    return List.of(new NetworkStep.Isolate(leader));
  }

  /**
   * Pauses the leader and holds its heartbeat responses. Responses to heartbeats from before the
   * pause then arrive after the reads that clients sent during the pause.
   */
  private List<Step> pausedWithOldAnswers(String leader) {
    var answers = new Traffic(MessageKind.HEARTBEAT_RESPONSE, Traffic.ANYONE, leader);
    long begins = draws.between(1, timeoutMillis() / 3);
    long lasts = draws.between(timeoutMillis(), 4 * timeoutMillis());
    scene.after(begins * Scene.MILLI, () -> List.of(pause(leader, lasts)));
    scene.after((begins + lasts - 1) * Scene.MILLI, () -> List.of(release(answers)));
    return List.of(new MessageStep.Hold(OptionalInt.empty(), answers));
  }

  /**
   * Delivers late responses from followers that have not heard from the leader since. The responses
   * keep the leader in office for another election timeout. It never hears of the successor that
   * the followers elect.
   */
  private List<Step> trustsOldAnswers(String leader) {
    var answers = new Traffic(MessageKind.ANY, Traffic.ANYONE, leader);
    long silent = timeoutMillis() / 6 + draws.between(1, timeoutMillis() / 6);
    long answered = silent + draws.between(timeoutMillis() / 2, timeoutMillis());
    List<String> others = scene.allBut(leader);
    scene.after(
        silent * Scene.MILLI,
        () -> others.stream().<Step>map(other -> new NetworkStep.Cut(leader, other)).toList());
    scene.after(
        answered * Scene.MILLI,
        () -> List.of(new MessageStep.Release(OptionalInt.empty(), answers, false)));
    scene.after(
        (answered + draws.between(1, 10)) * Scene.MILLI,
        () -> others.stream().<Step>map(other -> new NetworkStep.Cut(other, leader)).toList());
    return List.of(new MessageStep.Hold(OptionalInt.empty(), answers));
  }

  /**
   * Transfers leadership, so that a successor is elected despite the old leader's lease. The old
   * leader does not hear of the election.
   */
  private List<Step> deafAfterHandingOver(String leader) {
    scene.at(
        Moment.HANDED_OVER,
        0,
        left ->
            scene.allBut(left.name()).stream()
                .<Step>map(other -> new NetworkStep.Cut(other, left.name()))
                .toList());
    return List.of(calls.transfer(leader, Optional.empty()));
  }

  /** Crashes the leader and slows the other disks, so its successor commits a first entry late. */
  private List<Step> succeededSlowly(String leader) {
    long slowest = draws.between(5, SLOWEST_SYNC_MILLIS);
    var steps = new ArrayList<Step>();
    scene.allBut(leader).forEach(other -> steps.add(disks.slowDown(other, slowest)));
    steps.add(disks.stop(leader));
    return steps;
  }

  /**
   * Produces two candidates in one term. A member that votes for the first is killed at once. The
   * second candidate's request reaches that member once it has restarted and may vote again. The
   * member does not hear that a leader was elected.
   */
  List<Step> contestElection() {
    Optional<SimulatedMember> leader = scene.leader();
    List<String> others =
        leader.stream()
            .flatMap(it -> it.status().configuration().voters().stream())
            .filter(it -> scene.runs(it) && !it.equals(leader.orElseThrow().id()))
            .map(MemberId::name)
            .toList();
    if (others.size() < 2) {
      return List.of();
    }
    int chosen = draws.below(others.size());
    String first = others.get(chosen);
    String second = others.get((chosen + 1) % others.size());
    var firstAsks = new Traffic(MessageKind.VOTE, first, Traffic.ANYONE);
    var secondAsks = new Traffic(MessageKind.VOTE, second, Traffic.ANYONE);
    long falls = 2 * scene.options().node().core().heartbeatIntervalNanos();
    long timeout = RESTART_MILLIS * Scene.MILLI + slowest(longestLeaseNanos());
    long bothCampaign =
        falls + slowest(timeout) + draws.skewed(BOTH_CAMPAIGN_NANOS, 3 * BOTH_CAMPAIGN_NANOS);
    scene.after(falls, () -> List.of(disks.stop(leader.orElseThrow().id().name())));
    scene.after(
        bothCampaign,
        () -> {
          scene.trap().set(Moment.VOTE_GRANTED, it -> killVoter(it.name(), second, secondAsks));
          return List.of(release(firstAsks));
        });
    scene.after(bothCampaign + 2 * timeout, List::of); // Waits for the second request.
    var steps = new ArrayList<Step>();
    for (String node : scene.machines()) {
      boolean campaigns = node.equals(first) || node.equals(second);
      var decided = Optional.of(Duration.ofNanos(campaigns ? timeout : 3 * timeout));
      steps.add(new MachineStep.ElectionTimeout(node, decided));
    }
    // Neither candidate may learn of the other's term before it has started its own election.
    steps.add(new NetworkStep.Cut(first, second));
    steps.add(new NetworkStep.Cut(second, first));
    steps.add(new MessageStep.Hold(OptionalInt.empty(), firstAsks));
    steps.add(new MessageStep.Hold(OptionalInt.empty(), secondAsks));
    return steps;
  }

  private void killVoter(String voter, String second, Traffic secondAsks) {
    long delay = draws.skewed(0, 3 * Scene.MILLI);
    scene.after(
        delay,
        () -> {
          var steps = new ArrayList<Step>();
          steps.add(new MachineStep.Kill(voter, Optional.of(Duration.ofMillis(1))));
          scene.allBut(voter).stream()
              .filter(other -> !other.equals(second))
              .forEach(other -> steps.add(new NetworkStep.Cut(other, voter)));
          return steps;
        });
    scene.after(
        delay + longestLeaseNanos() + (RESTART_MILLIS + 5) * Scene.MILLI,
        () -> List.of(release(secondAsks)));
  }

  /**
   * How long a restarted member may refuse to vote. It has forgotten the leader, but honours that
   * leader's lease for one election timeout on its own clock.
   */
  private long longestLeaseNanos() {
    return slowest(scene.electionTimeoutNanos());
  }

  /**
   * The longest simulated time that {@code nanos} can take to pass on a member's drifting clock.
   */
  private long slowest(long nanos) {
    return (long) (nanos / (1 - scene.options().clockDrift()));
  }

  private static Step release(Traffic traffic) {
    return new MessageStep.Release(OptionalInt.empty(), traffic, false);
  }
}
