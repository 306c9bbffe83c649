package sys.storage.raft.server.clients.entrance;

import com.google.common.util.concurrent.Striped;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

/**
 * Slows down the guessing of a secret. An address gets as many guesses a second as the client ports
 * allow for a password. Thread-safe.
 */
public final class Guesses {

  /** For a secret that is too long to guess. */
  public static final Guesses UNLIMITED = new Guesses(Duration.ZERO);

  private final Duration perGuess;
  private final Striped<Lock> addresses = Striped.lazyWeakLock(1 << 16);

  private Guesses(Duration perGuess) {
    this.perGuess = perGuess;
  }

  /** Returns a limit for a secret that a person has chosen. */
  public static Guesses ofPassword() {
    return new Guesses(Duration.ofMillis(100));
  }

  /**
   * Returns the verdict on some guesses, and blocks for a while if all are wrong. A right guess
   * waits for the wrong ones of its address, or a guesser would not need to wait for the answers.
   */
  public boolean judge(String address, int guesses, BooleanSupplier verdict) {
    Lock turn = addresses.get(address);
    turn.lock();
    try {
      boolean right = verdict.getAsBoolean();
      if (!right) {
        Uninterruptibles.sleepUninterruptibly(perGuess.multipliedBy(guesses));
      }
      return right;
    } finally {
      turn.unlock();
    }
  }
}
