package sys.storage.raft.engine.member;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A lane with its own thread, which sleeps while there is no work.
 *
 * <p>If the lane's {@linkplain Work rounds} are short, a thread that submits work to the idle lane
 * runs the work itself. This is called helping. It avoids waking the lane's thread, which would
 * cost more than the work; without it, a write would pass through a dozen threads.
 *
 * <p>A thread must hold the lane, like a lock, to run rounds. The holder also picks up work that
 * arrives meanwhile. A helping thread runs only a few rounds, and then the lane's own thread takes
 * over. The lane's own thread also handles timers.
 *
 * <p>The lane's thread is never interrupted, and an interrupted thread never helps, because an
 * interrupt closes the files that the thread is reading or writing.
 */
final class ThreadLane implements Lane {

  private static final long END_MILLIS = 5_000;

  /** The most rounds that a helping thread runs before it returns to its own work. */
  private static final int MOST_LENT_ROUNDS = 4;

  /**
   * How long the lane's thread waits before it retries to acquire the lane from a helping thread.
   */
  private static final long LOOK_AGAIN_NANOS = 1_000_000;

  /**
   * The lane's thread reads the clock after it has asked for its rest, so it always plans to wake a
   * moment late. That is no reason to wake it.
   */
  private static final long SLACK_NANOS = 200_000;

  /**
   * The lanes that a helping thread will run after it releases the lane that it holds. On the
   * thread of a lane that accepts help, the value is empty: such a thread wakes other lanes instead
   * of helping them, so that the lanes run in parallel. On any other thread that is not helping, it
   * is null.
   */
  private static final ThreadLocal<@Nullable Optional<Queue<ThreadLane>>> AFTERWARDS =
      new ThreadLocal<>();

  private final String name;
  private final FatalErrorHandler fatal;
  private final boolean takesHelp;

  /**
   * Whether a thread holds the lane. Initially true, so that no thread helps before the work is
   * set.
   */
  private final AtomicBoolean held = new AtomicBoolean(true);

  private volatile Optional<Thread> thread = Optional.empty();
  private volatile boolean woken;
  private volatile boolean asleep;
  private volatile long asleepUntilNanos;
  private volatile boolean ending;

  /** Set once, before the lane is first released. */
  private Optional<Work> work = Optional.empty();

  /**
   * @param takesHelp whether other threads may run this lane's rounds. The rounds must then be
   *     short, and must never wait for a disk
   */
  ThreadLane(String name, FatalErrorHandler fatal, boolean takesHelp) {
    this.name = name;
    this.fatal = fatal;
    this.takesHelp = takesHelp;
  }

  @Override
  public void begin(Work work) {
    this.work = Optional.of(work);
    thread =
        Optional.of(
            Thread.ofPlatform()
                .name(name)
                .daemon()
                .uncaughtExceptionHandler(fatal::threadDied)
                .start(this::run));
  }

  /**
   * Sets {@link #woken}, and wakes the lane's thread only if no thread holds the lane. A thread
   * that holds the lane needs no wake-up, because it checks the flag before or just after it
   * releases the lane.
   */
  @Override
  public void wake() {
    woken = true;
    if (!held.get()) {
      wakeThread();
    }
  }

  @Override
  public void help() {
    if (!takesHelp || !mayHelp(Thread.currentThread())) {
      wake();
      return;
    }
    woken = true;
    if (held.get()) {
      return;
    }
    Optional<Queue<ThreadLane>> afterwards = AFTERWARDS.get();
    if (afterwards == null) {
      helpInTurn(this::helpOut);
    } else {
      afterwards.ifPresentOrElse(this::waitIn, this::wakeThread);
    }
  }

  private void waitIn(Queue<ThreadLane> lanes) {
    if (!lanes.contains(this)) {
      lanes.add(this);
    }
  }

  /**
   * Virtual threads do not help, because one could stall the lane by holding it while it waits for
   * a carrier thread.
   */
  private static boolean mayHelp(Thread thread) {
    return !thread.isVirtual() && !thread.isInterrupted();
  }

  private void wakeThread() {
    if (asleep) {
      thread.ifPresent(LockSupport::unpark);
    }
  }

  /**
   * Runs code that submits work to lanes, and helps those lanes only afterwards. The work of many
   * messages is then done in one round.
   */
  static void helpAfter(Runnable bringer) {
    if (AFTERWARDS.get() == null) {
      helpInTurn(bringer);
    } else {
      bringer.run();
    }
  }

  private static void helpInTurn(Runnable first) {
    var lanes = new ArrayDeque<ThreadLane>();
    AFTERWARDS.set(Optional.of(lanes));
    try {
      first.run();
      for (ThreadLane lane = lanes.poll(); lane != null; lane = lanes.poll()) {
        lane.helpOut();
      }
    } finally {
      // remove() would discard the thread's entry, and the next frame would have to create one.
      AFTERWARDS.set(null);
    }
  }

  private void helpOut() {
    int rounds = 0;
    while (woken && mayLend(rounds) && held.compareAndSet(false, true)) {
      long rest = 0;
      while (rest <= 0 && mayLend(rounds)) {
        rest = round(Work::takeIfShort);
        rounds++;
      }
      boolean tooLate = asleepUntilNanos - System.nanoTime() - SLACK_NANOS > rest;
      held.set(false);
      if (tooLate) {
        thread.ifPresent(LockSupport::unpark);
      }
    }
    if (woken) {
      thread.ifPresent(LockSupport::unpark);
    }
  }

  private boolean mayLend(int rounds) {
    return rounds < MOST_LENT_ROUNDS && work.filter(Work::isShort).isPresent();
  }

  /**
   * Runs one round. If the work fails, the lane is never released.
   *
   * @return nanoseconds until there is more to do
   */
  private long round(Predicate<Work> take) {
    Work mine = work.orElseThrow();
    woken = false;
    try {
      if (mine.restNanos() <= 0 && take.test(mine)) {
        mine.carryOut();
      }
      return mine.restNanos();
    } catch (UncheckedIOException e) {
      fatal.storageFailed(requireNonNull(e.getCause()));
      throw e;
    } catch (IOException e) {
      fatal.storageFailed(e);
      throw new UncheckedIOException(e);
    } catch (RuntimeException e) {
      fatal.invariantViolated(e);
      throw e;
    } catch (Error e) {
      fatal.threadDied(Thread.currentThread(), e);
      throw e;
    }
  }

  @Override
  public void end() {
    ending = true;
    thread.ifPresent(LockSupport::unpark);
    try {
      if (thread.isPresent()) {
        thread.get().join(END_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The lane's thread holds the lane when it starts, and does not release it when it ends. */
  private void run() {
    if (takesHelp) {
      AFTERWARDS.set(Optional.empty());
    }
    while (true) {
      long rest = round(Work::take);
      if (rest > 0 && !woken) {
        if (ending) {
          return;
        }
        letGoAndSleep(rest);
        while (!held.compareAndSet(false, true)) {
          LockSupport.parkNanos(this, LOOK_AGAIN_NANOS);
        }
      }
    }
  }

  /**
   * Publishes the wake-up time before releasing the lane, so that a helping thread can wake the
   * lane's thread if work becomes due before that time.
   */
  private void letGoAndSleep(long nanos) {
    asleepUntilNanos = System.nanoTime() + Math.min(nanos, Long.MAX_VALUE / 2);
    asleep = true;
    held.set(false);
    if (!woken && !ending) {
      LockSupport.parkNanos(this, nanos);
    }
    asleep = false;
  }
}
