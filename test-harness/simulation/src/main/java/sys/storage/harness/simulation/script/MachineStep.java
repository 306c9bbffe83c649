package sys.storage.harness.simulation.script;

import java.time.Duration;
import java.util.Optional;
import sys.storage.harness.simulation.world.node.Survival;

/** What happens to a machine, its clock and its disk. */
public sealed interface MachineStep extends Step {

  /** The name of the affected machine. */
  String node();

  /** A process starts, unless one runs. */
  record Start(String node) implements MachineStep {}

  /**
   * Kills the process as {@code kill -9} does. Written data survives.
   *
   * @param downFor the time until the process restarts; empty to wait for a start step
   */
  record Kill(String node, Optional<Duration> downFor) implements MachineStep {}

  /**
   * The machine loses power.
   *
   * @param survival what happens to writes that were not fsynced
   * @param downFor the time until the process restarts; empty to wait for a start step
   */
  record Crash(String node, Survival survival, Optional<Duration> downFor) implements MachineStep {}

  /**
   * Pauses the process. Incoming messages are queued.
   *
   * @param length the length of the pause; empty to wait for a resume step
   */
  record Pause(String node, Optional<Duration> length) implements MachineStep {}

  /** The machine is suspended: unlike in a pause, its monotonic clock stands still. */
  record Suspend(String node, Duration length) implements MachineStep {}

  record Resume(String node) implements MachineStep {}

  /** Kills the process and erases the volume. The next process will be a different member. */
  record Wipe(String node) implements MachineStep {}

  /** Starts a process elsewhere from a copy of the disk, while the original keeps running. */
  record Copy(String node) implements MachineStep {}

  /** Puts the disk into a faulty state, or repairs it. */
  record DiskIs(String node, DiskState state) implements MachineStep {}

  /** The longest time that a write with its fsync takes from now on. */
  record DiskTakes(String node, Duration slowest) implements MachineStep {}

  /** Completes one of the fsyncs that hang on a held disk. */
  record DiskSyncsOne(String node) implements MachineStep {}

  /** Silently flips some bits on the disk. */
  record Damage(String node) implements MachineStep {}

  /** The machine's clock leaps forward. */
  record Leap(String node, Duration by) implements MachineStep {}

  /** Makes the member's election timeout expire at once. */
  record Campaign(String node) implements MachineStep {}

  /**
   * Sets how long a member waits for a leader, starting when it next resets its election timer.
   *
   * @param decided the timeout; empty for a random one
   */
  record ElectionTimeout(String node, Optional<Duration> decided) implements MachineStep {}

  /** The user configures another election timeout, which applies from the process's next start. */
  record SetElectionTimeout(String node, Duration length) implements MachineStep {}

  /** A member saves a snapshot now. */
  record Snapshot(String node) implements MachineStep {}

  /** A member drops the entries that its snapshot covers, as if its volume lacked room. */
  record ShortenLog(String node) implements MachineStep {}

  /** The transport of a node comes to believe that a peer cannot be reached. */
  record Unreachable(String peer, String node) implements MachineStep {}

  /** See {@link DiskIs}. */
  enum DiskState {
    /** Every fsync fails. */
    FAILING,
    /** Every write fails for lack of space. */
    FULL,
    /** Every fsync hangs. */
    HELD,
    /** The disk works normally. */
    WELL
  }
}
