package sys.storage.harness.simulation.world.operator;

import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Runs blocking code in virtual time. The code has its own thread, which never runs at the same
 * time as the simulator's thread. Each thread hands control to the other when it waits, so the
 * order of execution is deterministic.
 */
final class Coroutine {

  private final Semaphore mayRun = new Semaphore(0);
  private final Semaphore hasYielded = new Semaphore(0);
  private boolean killed;
  private boolean finished;
  private Optional<Throwable> failure = Optional.empty();

  /** Thrown from the point where the code is waiting when the coroutine is killed. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private Coroutine() {}

  /** Runs the code until it waits for the first time. */
  static Coroutine start(Consumer<Coroutine> body) {
    var coroutine = new Coroutine();
    Thread.ofVirtual()
        .start(() -> {
          coroutine.mayRun.acquireUninterruptibly();
          try {
            body.accept(coroutine);
          } catch (Killed expected) {
            // A killed process loses all its state, so there is nothing to clean up.
          } catch (RuntimeException | Error thrown) {
            coroutine.failure = Optional.of(thrown);
          }
          coroutine.finished = true;
          coroutine.hasYielded.release();
        });
    coroutine.run();
    return coroutine;
  }

  /**
   * Waits for a value. Must be called from inside the coroutine.
   *
   * @param asked starts the work and receives a callback for the value; only the first call counts
   */
  <T> T await(Consumer<Consumer<T>> asked) {
    var value = new Value<T>();
    asked.accept(came -> {
      if (value.content.isEmpty() && !finished) {
        value.content = Optional.of(came);
        run();
      }
    });
    hasYielded.release();
    mayRun.acquireUninterruptibly();
    if (killed) {
      throw new Killed();
    }
    return value.content.orElseThrow();
  }

  private void run() {
    mayRun.release();
    hasYielded.acquireUninterruptibly();
    failure.ifPresent(thrown -> {
      throw new IllegalStateException("a coroutine failed", thrown);
    });
  }

  boolean isFinished() {
    return finished;
  }

  /**
   * Whether the coroutine has finished or was killed, so that its last call's result is ignored.
   */
  boolean isOver() {
    return finished || killed;
  }

  /** Aborts the code at the point where it is waiting. */
  void kill() {
    if (!finished) {
      killed = true;
      run();
    }
  }

  private static final class Value<T> {
    private Optional<T> content = Optional.empty();
  }
}
