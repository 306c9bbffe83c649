package sys.storage.raft.node.store;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.memory.MemoryAccount;

/** The attempts of one request; see {@link Store#retry}. */
record Retries<T>(
    long sinceNanos,
    Duration leaderWait,
    Supplier<CompletableFuture<T>> attempt,
    Function<Throwable, Optional<RetryableRefusal.Why>> refusal) {

  private static final Executor WITHOUT_LEADER = after(10);

  /** A busy leader is asked less often, because each attempt sends the whole request again. */
  private static final Executor WHILE_OVERLOADED = after(50);

  private static Executor after(long millis) {
    return CompletableFuture.delayedExecutor(
        millis, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
  }

  CompletableFuture<T> run() {
    return attempt.get().exceptionallyCompose(this::repeat);
  }

  private CompletableFuture<T> repeat(Throwable failure) {
    Optional<RetryableRefusal.Why> why = refusal.apply(failure);
    boolean overloaded = why.equals(Optional.of(RetryableRefusal.Why.OVERLOADED));
    // Large writes take turns for as long as a request waits for memory.
    Duration limit = overloaded ? MemoryAccount.PATIENCE : leaderWait;
    if (why.isEmpty() || System.nanoTime() - sinceNanos >= limit.toNanos()) {
      return CompletableFuture.failedFuture(failure);
    }
    return CompletableFuture.completedFuture(this)
        .thenComposeAsync(Retries::run, overloaded ? WHILE_OVERLOADED : WITHOUT_LEADER);
  }
}
