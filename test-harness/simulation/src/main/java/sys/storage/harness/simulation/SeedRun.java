package sys.storage.harness.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import sys.storage.harness.simulation.fault.Endings;
import sys.storage.harness.simulation.fault.Fault;
import sys.storage.harness.simulation.fault.FaultInjector;
import sys.storage.harness.simulation.fault.MissedChanges;
import sys.storage.harness.simulation.fault.Operators;
import sys.storage.harness.simulation.fault.RunOptions;
import sys.storage.harness.simulation.fault.SickDisks;
import sys.storage.harness.simulation.fault.SlowLinks;
import sys.storage.harness.simulation.fault.StepTrap;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.script.ClientStep.StartClients;
import sys.storage.harness.simulation.script.ClientStep.StopClients;
import sys.storage.harness.simulation.script.Fact;
import sys.storage.harness.simulation.script.FlowStep.At;
import sys.storage.harness.simulation.script.FlowStep.Calm;
import sys.storage.harness.simulation.script.FlowStep.Run;
import sys.storage.harness.simulation.script.FlowStep.StayCalm;
import sys.storage.harness.simulation.script.FlowStep.Until;
import sys.storage.harness.simulation.script.MachineStep.SetElectionTimeout;
import sys.storage.harness.simulation.script.OperatorStep;
import sys.storage.harness.simulation.script.Scenario;
import sys.storage.harness.simulation.script.Setting;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.script.play.Audience;
import sys.storage.harness.simulation.script.play.Player;
import sys.storage.harness.simulation.script.play.ScenarioFailure;
import sys.storage.harness.simulation.script.play.World;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.client.ClientWatch;
import sys.storage.harness.simulation.world.node.Probe;
import sys.storage.harness.simulation.world.node.Probes;
import sys.storage.harness.simulation.world.timeline.Timeline;
import sys.storage.raft.core.InvariantViolation;
import sys.storage.raft.core.SafetyMode;

/**
 * One random run in two phases. The first phase injects faults and checks that nothing is lost
 * (safety). The second checks that all pending work completes (liveness). It injects no faults,
 * except for {@link SickDisks}, one of the {@link Endings}, a lost disk, {@link SlowLinks} and an
 * {@link MissedChanges} in some runs.
 *
 * <p>The run is a {@link Scenario} that is generated while it is played. Replaying the recorded
 * scenario with the same seed produces exactly the same events.
 */
public final class SeedRun {

  private static final long MILLI = 1_000_000;

  /** Generous, because the operator needs many passes when a fifth of its calls are lost. */
  private static final Duration START_BOUND = Duration.ofMinutes(1);

  private static final Duration LEADER_BOUND = Duration.ofSeconds(30);
  private static final Duration SETTLED_BOUND = Duration.ofMinutes(2);

  /** Long enough for several passes of the operator, each of which waits for timeouts. */
  private static final Duration OTHERS_HIDDEN = Duration.ofSeconds(10);

  private static final int WRITES_AFTER_CHAOS = 20;
  private static final int CALM_TIMEOUTS = 10;
  private static final double READ_REPLICAS_SHARE = 0.25;

  private final long seed;
  private final RunOptions options;
  private final Setting setting;
  private final Timeline timeline = new Timeline();
  private final StepTrap stepTrap = new StepTrap();
  private final Player player;
  private final World world;
  private final Operators operators;
  private final FaultInjector faults;
  private final List<Step> performed = new ArrayList<>();

  public SeedRun(long seed) {
    this(seed, SafetyMode.SAFE);
  }

  /** Prepares the run of a seed in a safety mode. An unsafe mode omits one protocol rule. */
  public SeedRun(long seed, SafetyMode mode) {
    this(seed, mode, new Probe() {});
  }

  /** Prepares a run with an additional observer of the members. */
  public SeedRun(long seed, SafetyMode mode, Probe observer) {
    this.seed = seed;
    Choices choices = Choices.of(seed);
    this.options = RunOptions.draw(choices);
    this.setting = options.setting(seed).withSafetyMode(mode);
    this.player =
        new Player(
            setting,
            timeline,
            new Audience(new Probes(observer, stepTrap), ClientWatch.NONE, _ -> {}),
            _ -> {});
    this.world = player.world();
    World.Operated operated = world.operated().orElseThrow();
    this.operators = operated.operators();
    this.faults =
        new FaultInjector(
            world.cluster(),
            operated.kubernetes(),
            operators,
            options,
            stepTrap,
            world::nameOf,
            choices.of("faults"));
  }

  /**
   * Runs both phases.
   *
   * @throws SimulationFailure if a check fails, with the time and the state of every member
   */
  public RunReport run() {
    try {
      options
          .firstElectionTimeout(Choices.of(seed))
          .ifPresent(timeout -> {
            for (int ordinal = 0; ordinal < options.replicas(); ordinal++) {
              perform(new SetElectionTimeout("demo-" + ordinal, timeout));
            }
          });
      perform(
          new Until(
              new Fact.Not(new Fact.ProcessIs("demo-0", Fact.ProcessState.DOWN)), START_BOUND));
      perform(new StartClients());
      addReadReplicas();
      letThingsGoWrong();
      recover();
      loseFirstDisk();
      if (setting.safetyMode() == SafetyMode.SAFE) {
        new SlowLinks(world.cluster(), Choices.of(seed).of("slow links"), this::perform)
            .play(options);
        new MissedChanges(world.cluster(), world::nameOf, this::perform)
            .play(Choices.of(seed).of("missed changes"));
      }
    } catch (ScenarioFailure failure) {
      endedBy(failure.isNever() ? new Violation("Liveness", failure.reason()) : failure.why());
    } catch (Violation | InvariantViolation failure) {
      endedBy(failure);
    } catch (RuntimeException failure) {
      throw failure(failure);
    } finally {
      player.end();
    }
    return report();
  }

  private void addReadReplicas() {
    Draws draws = Choices.of(seed).of("read replicas");
    if (setting.safetyMode() == SafetyMode.SAFE && draws.chance(READ_REPLICAS_SHARE)) {
      perform(new OperatorStep.ScaleReadReplicas((int) draws.between(1, 2)));
    }
  }

  /**
   * Fails the run, unless a violation ended it in an unsafe mode. With a rule deliberately omitted,
   * members may stop and liveness is not guaranteed.
   */
  private void endedBy(RuntimeException cause) {
    if (setting.safetyMode() == SafetyMode.SAFE
        || !(cause instanceof Violation || cause instanceof InvariantViolation)) {
      throw failure(cause);
    }
  }

  /** See {@link World#violated}. */
  public SortedSet<String> violated() {
    return world.violated();
  }

  private SimulationFailure failure(RuntimeException cause) {
    return new SimulationFailure(
        seed, timeline.nowMillis(), timeline.happened(), describe(), scenario(), cause);
  }

  /** The scenario recorded so far. */
  public Scenario scenario() {
    return new Scenario(setting, performed);
  }

  private void perform(Step step) {
    performed.add(step);
    player.perform(step, "step " + performed.size());
  }

  private void letThingsGoWrong() {
    faults.begin();
    long end = (timeline.nowNanos() + options.chaosNanos()) / MILLI * MILLI;
    while (true) {
      // Any event may change when the next fault is due.
      while (timeline.nextNanos() <= Math.min(faults.nextNanos(), end)) {
        step();
      }
      if (faults.nextNanos() > end) {
        perform(new At(Duration.ofNanos(end), new Calm()));
        return;
      }
      Duration now = Duration.ofNanos(faults.nextNanos());
      faults.next().forEach(step -> perform(new At(now, step)));
    }
  }

  /** Runs one event. If it fails, adds a step that makes the recorded scenario reach that event. */
  private void step() {
    try {
      timeline.step();
    } catch (RuntimeException failure) {
      performed.add(new At(Duration.ofNanos(timeline.nowNanos()), new Run(Duration.ofMillis(1))));
      throw failure;
    }
  }

  private void recover() {
    perform(new Until(new Fact.SomebodyLeads(), LEADER_BOUND));
    perform(new Until(new Fact.Settled(), SETTLED_BOUND));
    perform(new Until(new Fact.Served(WRITES_AFTER_CHAOS), SETTLED_BOUND));
    if (options.faults().contains(Fault.NEW_TEMPLATE)) {
      // A rollout seldom gets far during the fault phase, so run one now.
      perform(new OperatorStep.ChangeTemplate());
      perform(new Until(new Fact.Settled(), SETTLED_BOUND));
    }
    if (setting.safetyMode() == SafetyMode.SAFE) {
      new SickDisks(world.cluster(), Choices.of(seed).of("sick disks"), this::perform)
          .play(options);
      new Endings(world.cluster(), world::nameOf, Choices.of(seed).of("ending"), this::perform)
          .play(world.hasLeases());
    }
    perform(new StopClients());
    perform(new Until(new Fact.ClientsIdle(), SETTLED_BOUND));
    perform(new Until(new Fact.Converged(), SETTLED_BOUND));
    perform(
        new StayCalm(
            Duration.ofNanos(CALM_TIMEOUTS * options.node().core().electionTimeoutNanos())));
  }

  /**
   * Shows the operator nothing but a blank member at ordinal 0, as before the bootstrap. Random
   * faults seldom last long enough for that. A second bootstrap would violate {@code LogMatching}.
   */
  private void loseFirstDisk() {
    List<Step> steps = faults.wipeAndHideOthers("demo-0");
    if (setting.safetyMode() == SafetyMode.SAFE && !steps.isEmpty()) {
      steps.forEach(this::perform);
      perform(new Run(OTHERS_HIDDEN));
      perform(new Calm());
      perform(new Until(new Fact.Settled(), SETTLED_BOUND));
      perform(new Until(new Fact.Converged(), SETTLED_BOUND));
    }
  }

  private String describe() {
    return options + "\n" + world.cluster().describe();
  }

  private RunReport report() {
    var counts = new TreeMap<String, Long>();
    counts.put("elections", (long) world.invariants().history().elections());
    counts.put("configurationsCompleted", world.invariants().history().configurations());
    counts.put("committedEntries", world.invariants().history().lastCommitted());
    counts.put("acknowledgedWrites", world.acknowledgements().written());
    counts.put("answeredReads", world.acknowledgements().read());
    counts.put("operatorPasses", operators.passes());
    counts.put("messages", world.cluster().network().counts().carried());
    counts.put("messagesLost", world.cluster().network().counts().lost());
    counts.put("messagesDoubled", world.cluster().network().counts().duplicated());
    var injected = new TreeMap<String, Long>();
    faults.injected().forEach((fault, count) -> injected.put(fault.name(), count));
    var situations = new TreeMap<String, Long>();
    world.rare().counts().forEach((situation, count) -> situations.put(situation.name(), count));
    return new RunReport(
        seed,
        timeline.hash().value(),
        timeline.happened(),
        timeline.nowNanos(),
        counts,
        injected,
        situations,
        world.invariants().evaluations());
  }
}
