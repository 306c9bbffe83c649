package sys.storage.raft.engine.member;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Batches linearizable reads into rounds of leadership confirmation. A read that arrives during a
 * round waits for the next one, because the running round may have begun before a write that the
 * read must see. Thread-safe.
 *
 * @param <T> the result of a round, which says whether the state may be read
 */
public final class ReadIndexBatcher<T> {

  /** One confirmation that the state may be read. */
  @FunctionalInterface
  public interface Round<T> {
    /**
     * @param letNextBegin lets the next round begin before this one has ended. A round calls it if
     *     it may be waiting for a long command. Later reads would otherwise wait for that command,
     *     and then also for those that were committed meanwhile
     */
    CompletableFuture<T> begin(Runnable letNextBegin);
  }

  private final Round<T> round;
  private boolean running;
  private Optional<CompletableFuture<T>> next = Optional.empty();

  public ReadIndexBatcher(Round<T> round) {
    this.round = round;
  }

  /**
   * Returns the result of the next round to start.
   *
   * @param starter starts that round if none is running. An event loop first reads the other
   *     requests that have arrived, so that they share the round
   */
  public CompletableFuture<T> join(Executor starter) {
    CompletableFuture<T> readable;
    boolean idle;
    synchronized (this) {
      if (next.isEmpty()) {
        next = Optional.of(new CompletableFuture<>());
      }
      readable = next.get().copy();
      idle = !running;
      running = true;
    }
    if (idle) {
      try {
        starter.execute(this::beginNext);
      } catch (RejectedExecutionException _) {
        beginNext();
      }
    }
    return readable;
  }

  private void begin(CompletableFuture<T> readable) {
    var holdsNext = new AtomicBoolean(true);
    Runnable letNextBegin =
        () -> {
          if (holdsNext.getAndSet(false)) {
            beginNext();
          }
        };
    var _ =
        round
            .begin(letNextBegin)
            .whenComplete((reply, failure) -> {
              letNextBegin.run();
              if (failure == null) {
                readable.complete(reply);
              } else {
                readable.completeExceptionally(failure);
              }
            });
  }

  private void beginNext() {
    Optional<CompletableFuture<T>> waiting;
    synchronized (this) {
      waiting = next;
      next = Optional.empty();
      running = waiting.isPresent();
    }
    waiting.ifPresent(this::begin);
  }
}
