package sys.storage.harness.simulation.script.play;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.script.AdminStep;
import sys.storage.harness.simulation.script.ClientStep;
import sys.storage.harness.simulation.script.Fact;
import sys.storage.harness.simulation.script.FlowStep;
import sys.storage.harness.simulation.script.MachineStep;
import sys.storage.harness.simulation.script.MessageStep;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.OperatorStep;
import sys.storage.harness.simulation.script.Outcome;
import sys.storage.harness.simulation.script.Parser;
import sys.storage.harness.simulation.script.Population;
import sys.storage.harness.simulation.script.Printer;
import sys.storage.harness.simulation.script.Scenario;
import sys.storage.harness.simulation.script.Setting;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.world.network.NetworkOptions;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.timeline.Timeline;

/** Carries out a scenario step by step. The invariants are checked after every event. */
public final class Player {

  /**
   * Limits the events in one wait, to catch members that only keep each other busy. The limit is a
   * hundred times what any normal wait needs.
   */
  private static final long MOST_EVENTS = 1_000_000;

  private static final long MILLI = 1_000_000;

  private final World world;
  private final Facts facts;
  private final MachineActs machines;
  private final NetworkActs network;
  private final ClientActs clients;
  private final AdminActs admin;
  private final OperatorActs operator;
  private final Requests requests;
  private long begunNanos;

  /**
   * Prepares a scenario without taking any step.
   *
   * @param timeline a timeline that has not advanced yet
   * @param reader receives the trace, line by line
   */
  public Player(Setting setting, Timeline timeline, Audience audience, Consumer<String> reader) {
    this(new World(setting, timeline, audience, reader));
  }

  private Player(World world) {
    this.world = world;
    this.requests = new Requests(world.account());
    this.facts = new Facts(world, requests);
    this.machines = new MachineActs(world);
    this.network = new NetworkActs(world);
    this.clients = new ClientActs(world, requests);
    this.admin = new AdminActs(world, requests);
    this.operator = new OperatorActs(world);
  }

  /**
   * Runs a scenario.
   *
   * @param reader receives the trace, line by line
   * @throws ScenarioFailure if a step fails or an invariant is violated
   */
  public static PlayReport play(Scenario scenario, Consumer<String> reader) {
    return play(scenario, number -> "step " + (number + 1), reader);
  }

  /** See {@link #play}; failures name the line of the file. */
  public static PlayReport play(Parser.Parsed file, Consumer<String> reader) {
    return play(file.scenario(), number -> "line " + file.lineNumbers().get(number), reader);
  }

  private static PlayReport play(
      Scenario scenario, java.util.function.IntFunction<String> place, Consumer<String> reader) {
    var player = new Player(scenario.setting(), new Timeline(), Audience.NOBODY, reader);
    try {
      for (int number = 0; number < scenario.steps().size(); number++) {
        player.perform(scenario.steps().get(number), place.apply(number));
      }
    } finally {
      player.end();
    }
    return player.report();
  }

  public World world() {
    return world;
  }

  /** The outcome of a client's or caller's last request; empty if it has made none. */
  public Optional<Outcome> outcome(String who) {
    return requests.outcome(who);
  }

  /** Whether a fact holds now. */
  public boolean holds(Fact fact) {
    return facts.holds(fact);
  }

  /** A report on the run so far. */
  public PlayReport report() {
    return new PlayReport(
        world.timeline().hash().value(),
        world.timeline().happened(),
        Duration.ofNanos(world.timeline().nowNanos()));
  }

  /** Stops the parts that have their own threads. Must be called even after a failure. */
  public void end() {
    world.end();
  }

  /**
   * Carries out the next step.
   *
   * @param place the position of the step, for failure messages
   * @throws ScenarioFailure if the step fails or an invariant is violated
   */
  public void perform(Step step, String place) {
    try {
      begin(step);
      perform(step);
    } catch (RuntimeException cause) {
      throw new ScenarioFailure(
          place, step, begunNanos, world.timeline().nowNanos(), world.cluster(), cause);
    }
  }

  private void begin(Step step) {
    begunNanos = world.timeline().nowNanos();
    if (!(step instanceof FlowStep.At)) {
      world.account().step(Printer.print(step));
      world.audience().steps().performed(step);
    }
  }

  private void perform(Step step) {
    switch (step) {
      case MachineStep machine -> machines.perform(machine);
      case NetworkStep change -> network.perform(change);
      case MessageStep message -> world.messages().perform(message);
      case ClientStep client -> clients.perform(client);
      case AdminStep call -> admin.perform(call);
      case OperatorStep change -> operator.perform(change);
      case FlowStep flow -> perform(flow);
    }
  }

  private void perform(FlowStep step) {
    switch (step) {
      case FlowStep.Run(Duration length) -> world.run(length.toNanos());
      case FlowStep.At(Duration time, Step timed) -> {
        long left = time.toNanos() - world.timeline().nowNanos();
        if (left < 0) {
          throw new ExpectationFailed("it is later already");
        }
        world.run(left);
        begin(timed);
        perform(timed);
      }
      case FlowStep.Until(Fact fact, Duration within) -> until(fact, within.toNanos());
      case FlowStep.Expect(Fact fact) -> {
        if (!facts.holds(fact)) {
          throw new ExpectationFailed(facts.instead(fact));
        }
      }
      case FlowStep.Calm() -> calm();
      case FlowStep.StayCalm(Duration length) -> stayCalm(length.toNanos());
    }
  }

  private void until(Fact fact, long withinNanos) {
    long bound = world.timeline().nowNanos() + withinNanos;
    long lastEvent = world.timeline().happened() + MOST_EVENTS;
    while (!facts.holds(fact)) {
      if (world.timeline().nextNanos() > bound || world.timeline().happened() > lastEvent) {
        throw new ExpectationFailed(facts.instead(fact));
      }
      world.timeline().step();
    }
  }

  /** Checks that no member disrupts a working leader, including removed and resumed members. */
  private void stayCalm(long nanos) {
    long term = world.cluster().highestTerm();
    long end = world.timeline().nowNanos() + nanos;
    while (world.timeline().nextNanos() <= end) {
      world.timeline().step();
      if (world.cluster().highestTerm() > term) {
        throw new Violation(
            "NoDisruption",
            "term %d begins in a calm cluster, which had settled in term %d"
                .formatted(world.cluster().highestTerm(), term));
      }
    }
  }

  /** Ends all faults, as at the end of the fault phase of a random run. */
  private void calm() {
    world.noteCalm();
    long pauseNanos = world.cluster().options().core().electionTimeoutNanos() / 2;
    world.clients().forEach(client -> client.calmDown(pauseNanos));
    world.cluster().network().heal();
    world.messages().end();
    for (Machine machine : world.cluster().machines()) {
      machine.storage().slow(MILLI);
      machine.storage().fail(false);
      machine.storage().fill(false);
      machine.storage().release();
      if (world.setting().elections() == Setting.Elections.BY_TIMEOUT) {
        machine.electionTimeouts().leaveToChance();
      }
    }
    world
        .cluster()
        .network()
        .set(
            switch (world.setting().population()) {
              case Population.Formed _ -> Options.network(world.setting());
              case Population.Grown _ -> NetworkOptions.CALM;
            });
    world.cluster().machines().forEach(Machine::resume);
    world
        .operated()
        .ifPresentOrElse(
            it -> {
              it.kubernetes().freezeCache(false);
              it.kubernetes().refuse(0);
              it.kubernetes().kubelets().recoverAll();
              it.operators().killAll();
              it.operators().start();
            },
            () ->
                world
                    .cluster()
                    .machines()
                    .forEach(machine -> machines.perform(new MachineStep.Start(machine.name()))));
  }
}
