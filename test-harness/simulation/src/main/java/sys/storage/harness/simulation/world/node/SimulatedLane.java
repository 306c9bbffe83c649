package sys.storage.harness.simulation.world.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import sys.storage.raft.engine.member.Lane;
import sys.storage.raft.engine.member.Work;

/** A lane driven by timeline events, which simulate its thread's wake-up and working time. */
final class SimulatedLane implements Lane {

  private final Life life;
  private final LongSupplier wakeUpNanos;
  private final Consumer<Runnable> duration;
  private final Consumer<IOException> failed;
  private Optional<Work> work = Optional.empty();
  private boolean busy;

  /** Whether the work has begun. A thread that is still waking up has done nothing yet. */
  private boolean taken;

  /** The simulated time of the lane's next scheduled check for work. It may be woken earlier. */
  private long nextLookNanos = Long.MAX_VALUE;

  /**
   * @param wakeUpNanos how long new work waits before the lane takes it
   * @param duration runs an action once the work that begins now has finished
   * @param failed ends the process
   */
  SimulatedLane(
      Life life,
      LongSupplier wakeUpNanos,
      Consumer<Runnable> duration,
      Consumer<IOException> failed) {
    this.life = life;
    this.wakeUpNanos = wakeUpNanos;
    this.duration = duration;
    this.failed = failed;
  }

  @Override
  public void begin(Work begun) {
    work = Optional.of(begun);
    wake();
  }

  @Override
  public void wake() {
    if (work.isPresent() && !busy) {
      look(work.get());
    }
  }

  /** Starts work that is due, or schedules a check for when it will be due. */
  private void look(Work present) {
    long rest = present.restNanos();
    if (rest <= 0) {
      busy = true;
      long delay = wakeUpNanos.getAsLong();
      if (delay == 0) {
        take(present);
      } else {
        life.after(delay, () -> take(present));
      }
    } else if (rest != Work.UNTIL_WOKEN) {
      long at = life.nowNanos() + rest;
      if (at < nextLookNanos) {
        nextLookNanos = at;
        life.after(
            rest,
            () -> {
              if (nextLookNanos == at) {
                nextLookNanos = Long.MAX_VALUE;
                wake();
              }
            });
      }
    }
  }

  private void take(Work present) {
    if (present.take()) {
      taken = true;
      duration.accept(() -> carryOut(present));
    } else {
      busy = false;
      wake();
    }
  }

  private void carryOut(Work present) {
    try {
      present.carryOut();
    } catch (IOException failure) {
      failed.accept(failure);
      return;
    } catch (UncheckedIOException failure) {
      failed.accept(new IOException(failure));
      return;
    }
    taken = false;
    busy = false;
    wake();
  }

  /** Simulates a crash during the current work, which may reach the disk only in part. */
  void interrupt(Storage storage) {
    if (taken && work.isPresent()) {
      storage.interrupt(work.get()::carryOut);
    }
  }

  @Override
  public void end() {
    throw new IllegalStateException("simulated processes are killed");
  }
}
