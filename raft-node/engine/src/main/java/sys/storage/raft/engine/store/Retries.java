package sys.storage.raft.engine.store;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.resources.memory.MemoryAccount;

/** The attempts of one request, which never overlap; see {@link Store#retries}. */
public final class Retries<T> {
  private static final long WITHOUT_LEADER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** A busy leader is asked less often, because each attempt sends the whole request again. */
  private static final long WHILE_OVERLOADED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The pause between attempts at a standby. All clients wait for a promotion at once, and their
   * attempts must not delay it.
   */
  private static final long WHILE_STANDBY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Scheduler scheduler;
  private final LongSupplier leaderTerm;
  private final Duration leaderWait;
  private final Supplier<CompletableFuture<T>> attempt;
  private final Function<Throwable, Optional<RetryableRefusal.Why>> refusal;
  private final long firstTerm;
  private long sinceNanos;

  /** When a leader last refused an attempt as overloaded. Until then, the request had a leader. */
  private long leaderSeenNanos;

  private boolean restarted;

  /**
   * @param leaderTerm the term of the known leader, or 0
   */
  Retries(
      Scheduler scheduler,
      LongSupplier leaderTerm,
      Duration leaderWait,
      Supplier<CompletableFuture<T>> attempt,
      Function<Throwable, Optional<RetryableRefusal.Why>> refusal) {
    this.scheduler = scheduler;
    this.leaderTerm = leaderTerm;
    this.leaderWait = leaderWait;
    this.attempt = attempt;
    this.refusal = refusal;
    this.firstTerm = leaderTerm.getAsLong();
    this.sinceNanos = scheduler.nanos();
    this.leaderSeenNanos = sinceNanos;
  }

  /** Returns the outcome of the given attempt or, if that is refused, of the last one. */
  public CompletableFuture<T> after(CompletableFuture<T> made) {
    return made.exceptionallyCompose(this::repeat);
  }

  private CompletableFuture<T> repeat(Throwable failure) {
    Optional<RetryableRefusal.Why> why = refusal.apply(failure);
    if (!restarted && leaderTerm.getAsLong() > firstTerm) {
      // A frozen leader may have used up the wait. Its successor must get a chance too.
      restarted = true;
      leaderSeenNanos = scheduler.nanos();
      sinceNanos = scheduler.nanos();
    }
    boolean overloaded = why.equals(Optional.of(RetryableRefusal.Why.OVERLOADED));
    // Large writes take turns for as long as a request waits for memory.
    Duration limit = overloaded ? MemoryAccount.PATIENCE : leaderWait;
    if (overloaded) {
      leaderSeenNanos = scheduler.nanos();
    }
    if (why.isEmpty()
        || scheduler.nanos() - (overloaded ? sinceNanos : leaderSeenNanos) >= limit.toNanos()) {
      return CompletableFuture.failedFuture(failure);
    }
    long pause =
        switch (why.get()) {
          case OVERLOADED -> WHILE_OVERLOADED_NANOS;
          case STANDBY -> WHILE_STANDBY_NANOS;
          case NOT_LEADING, FULL, STOPPING -> WITHOUT_LEADER_NANOS;
        };
    return CompletableFuture.completedFuture(attempt)
        .thenComposeAsync(next -> after(next.get()), task -> scheduler.after(pause, task));
  }
}
