package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.harness.patience.Patience;

/** Waits for a condition of a live cluster. Timeouts grow on a busy machine ({@link Patience}). */
public final class Await {

  private static final long INTERVAL_MILLIS = 50;

  private Await() {}

  /**
   * Polls until {@code look} returns a value.
   *
   * @param what the condition, for the error message, such as {@code 5 of 5 members ready}
   * @param state describes the current state, for the error message
   * @throws StepFailed if {@code limit} expires
   */
  public static <T> T value(
      String what, Duration limit, Supplier<Optional<T>> look, Supplier<String> state) {
    Patience patience = Patience.of(limit);
    while (true) {
      Optional<T> found = look(look);
      if (found.isPresent()) {
        return found.get();
      }
      if (patience.isExhausted()) {
        throw new StepFailed("%s: not within %s; %s".formatted(what, patience, state.get()));
      }
      pause(INTERVAL_MILLIS);
    }
  }

  public static void until(
      String what, Duration limit, Supplier<Boolean> holds, Supplier<String> state) {
    value(what, limit, () -> holds.get() ? Optional.of(true) : Optional.empty(), state);
  }

  public static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepFailed("interrupted");
    }
  }

  /** Treats a failed request to the API server as "not yet", so that the caller polls again. */
  private static <T> Optional<T> look(Supplier<Optional<T>> look) {
    try {
      return look.get();
    } catch (KubernetesClientException e) {
      return Optional.empty();
    }
  }
}
