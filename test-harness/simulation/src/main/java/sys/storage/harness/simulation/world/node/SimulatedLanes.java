package sys.storage.harness.simulation.world.node;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.engine.member.Lane;
import sys.storage.raft.engine.member.Lanes;

/** The lanes and clocks of a simulated process. */
final class SimulatedLanes implements Lanes {

  /** A snapshot is larger than a log batch, so saving one takes as long as this many fsyncs. */
  private static final int SYNCS_OF_A_SNAPSHOT = 4;

  private final Life life;
  private final LocalClock clock;
  private final Storage storage;
  private final NodeOptions options;
  private final Draws draws;
  private final Consumer<IOException> failed;
  private final SimulatedLane disk;
  private final SimulatedLane snapshots;

  /**
   * @param failed ends the process
   */
  SimulatedLanes(
      Life life,
      LocalClock clock,
      Storage storage,
      NodeOptions options,
      Draws draws,
      Consumer<IOException> failed) {
    this.life = life;
    this.clock = clock;
    this.storage = storage;
    this.options = options;
    this.draws = draws;
    this.failed = failed;
    disk = new SimulatedLane(life, () -> 0, written -> storage.whenSynced(life, written), failed);
    snapshots =
        new SimulatedLane(
            life,
            () -> 0,
            saved -> life.after(SYNCS_OF_A_SNAPSHOT * storage.syncNanos(), saved),
            failed);
  }

  @Override
  public Lane loop() {
    return new SimulatedLane(
        life, () -> draws.delay(1_000, options.slowestTurnNanos()), Runnable::run, failed);
  }

  @Override
  public Lane disk() {
    return disk;
  }

  @Override
  public Lane execution() {
    return new SimulatedLane(
        life, () -> draws.skewed(1_000, options.slowestApplyNanos()), Runnable::run, failed);
  }

  @Override
  public Lane snapshots() {
    return snapshots;
  }

  @Override
  public Executor background() {
    return Runnable::run;
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  /** Code takes no virtual time. */
  @Override
  public long threadCpuNanos() {
    return 0;
  }

  @Override
  public long wallNanos() {
    return clock.wallNanos();
  }

  /** Simulates a crash during any snapshot or log write in progress. */
  void interrupt() {
    snapshots.interrupt(storage);
    disk.interrupt(storage);
  }
}
