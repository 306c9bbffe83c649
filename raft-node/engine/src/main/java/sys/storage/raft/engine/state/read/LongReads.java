package sys.storage.raft.engine.state.read;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Lets the slices of long reads take turns, so that those reads use about half of the processors.
 *
 * <p>Requests run on virtual threads, which the JVM does not preempt. Long reads could therefore
 * occupy every carrier thread. Short requests would starve, and so would the apply thread, when it
 * waits for the state's lock behind a reader. {@link Thread#yield} does not prevent that, because a
 * carrier keeps taking threads from one queue until that queue is empty.
 */
public final class LongReads {

  private static final String CARRIERS_PROPERTY = "jdk.virtualThreadScheduler.parallelism";

  private final Semaphore turns =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

  public LongReads() {}

  /**
   * Makes sure that one carrier thread remains for short requests, even with a single processor.
   * Has no effect once the process has created a virtual thread.
   */
  public static void reserveCarrier() {
    if (Runtime.getRuntime().availableProcessors() == 1) {
      System.getProperties().putIfAbsent(CARRIERS_PROPERTY, "2");
    }
  }

  /** Reads one slice when its turn has come. The caller must not hold the state's lock. */
  public <T> T inTurn(Supplier<T> slice) {
    if (!Thread.currentThread().isVirtual()) {
      return slice.get();
    }
    turns.acquireUninterruptibly();
    try {
      return slice.get();
    } finally {
      turns.release();
    }
  }
}
