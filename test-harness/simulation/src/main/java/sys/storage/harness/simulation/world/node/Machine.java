package sys.storage.harness.simulation.world.node;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.storage.directory.MemberLocation;

/** A simulated machine: its volume, its clock and its running process, if any. */
public final class Machine {

  private static final MemberLocation HOME = MemberLocation.of("home");

  private final String name;
  private final Surroundings surroundings;
  private final Choices choices;
  private final Storage storage;
  private final LocalClock clock;
  private final ElectionTimeouts electionTimeouts = new ElectionTimeouts();
  private NodeOptions options;
  private final Draws wakeUps;
  private int starts;
  private int copies;
  private Optional<SimulatedProcess> process = Optional.empty();

  /**
   * @param clockDrift the fraction by which the machine's clock may run fast or slow
   */
  public Machine(String name, Surroundings surroundings, Choices choices, double clockDrift) {
    this.name = name;
    this.surroundings = surroundings;
    this.choices = choices;
    this.storage = new Storage(choices.of("disk " + name));
    Draws clocks = choices.of("clock " + name);
    this.clock =
        new LocalClock(
            surroundings.timeline(),
            clocks.between(0, 1L << 40),
            1 + clockDrift * clocks.pick(List.of(-1.0, 1.0, clocks.fraction(-1, 1))));
    if (surroundings.hasLeases() && choices.of("wall clock " + name).chance(0.5)) {
      clock.setWall();
    }
    this.wakeUps = choices.of("wake-ups " + name);
    this.options = surroundings.options();
  }

  public String name() {
    return name;
  }

  public Storage storage() {
    return storage;
  }

  /** Controls how long this machine's member waits for a leader before it campaigns. */
  public ElectionTimeouts electionTimeouts() {
    return electionTimeouts;
  }

  /** Configures another election timeout, which takes effect when the process next starts. */
  public void setElectionTimeout(long nanos) {
    options = options.withElectionTimeout(nanos);
  }

  /** Makes the machine's clocks jump forward. */
  public void leap(long nanos) {
    clock.leap(nanos);
  }

  /** The running process, or empty if there is none. */
  public Optional<SimulatedProcess> process() {
    return process.filter(running -> !running.life().isOver());
  }

  public Optional<SimulatedMember> member() {
    return process().flatMap(SimulatedProcess::member);
  }

  /** Whether a readiness probe succeeds: the member votes and knows a leader. */
  public boolean isReady() {
    return member()
        .filter(member -> member.status().leader().isPresent())
        .filter(member -> member.status().configuration().isVoter(member.id()))
        .isPresent();
  }

  public boolean isUp() {
    return process().isPresent();
  }

  public boolean isPaused() {
    return process().filter(running -> running.life().isPaused()).isPresent();
  }

  /**
   * Starts a process unless one is running.
   *
   * @return the error that prevented the start, if any
   */
  public Optional<IOException> start() {
    if (isUp()) {
      return Optional.empty();
    }
    process.ifPresent(ended -> storage.loseProcess());
    clock.wake();
    try {
      Draws draws = choices.of("process %s %d".formatted(name, ++starts));
      process =
          Optional.of(
              new SimulatedProcess(
                  name, HOME, surroundings, options, storage, clock, drawn(draws), draws));
      return Optional.empty();
    } catch (IOException failure) {
      process = Optional.empty();
      return Optional.of(failure);
    }
  }

  private RandomGenerator drawn(Draws draws) {
    return electionTimeouts.or(draws, options.core().electionTimeoutNanos());
  }

  /** Starts a process elsewhere from a copy of the disk, like a backup restored for inspection. */
  public void startCopy() {
    Draws draws = choices.of("copy %s %d".formatted(name, ++copies));
    try {
      var copy =
          new SimulatedProcess(
              name,
              OtherPlace.PLACE,
              new OtherPlace(surroundings),
              options,
              storage.copy(draws),
              clock,
              drawn(draws),
              draws);
      surroundings.probe().copied(copy.id(), copy.member().isPresent());
      copy.stop();
    } catch (IOException unreadable) {
      // The disk is damaged, so a process cannot start from its copy either.
    }
  }

  /** {@code kill -9}: what was written survives, fsynced or not. */
  public void kill() {
    process.ifPresent(SimulatedProcess::stop);
    storage.loseProcess();
    process = Optional.empty();
  }

  /** The power fails. */
  public void crash() {
    crash(Survival.SOME);
  }

  /** The power fails. */
  public void crash(Survival survival) {
    storage.foresee(survival);
    process.ifPresent(SimulatedProcess::stop);
    storage.losePower();
    process = Optional.empty();
  }

  public void pause() {
    process().ifPresent(running -> running.life().pause());
  }

  /** Suspends the machine. This is like a pause, but the monotonic clock stops too. */
  public void suspend(long nanos) {
    pause();
    clock.suspend();
    surroundings.timeline().after(nanos, this::resume);
  }

  public void resume() {
    clock.wake();
    process()
        .filter(running -> running.life().isPaused())
        .ifPresent(running -> running.life().resume(wakeUps.chance(0.5)));
  }

  /** Erases the volume. The next process on this machine will be a different member. */
  public void wipe() {
    kill();
    storage.wipe();
  }

  /** A message has arrived. */
  public void receive(Message message) {
    process().ifPresent(running -> running.life().now(() -> running.receive(message)));
  }

  /** Delivers a client request. The request is dropped if no member runs on this machine. */
  public void serve(Consumer<SimulatedMember> request) {
    process().ifPresent(running -> running.life().now(() -> running.member().ifPresent(request)));
  }

  /** A call of the admin API has arrived. */
  public void administer(Consumer<SimulatedProcess> call) {
    process().ifPresent(running -> running.life().now(() -> call.accept(running)));
  }

  @Override
  public String toString() {
    return name
        + (isPaused() ? " paused " : " ")
        + member().map(running -> running.status().toString()).orElse(isUp() ? "blank" : "down");
  }
}
