package sys.storage.raft.engine.resources.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import sys.storage.raft.engine.resources.fairness.Allowance;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Ledger;
import sys.storage.raft.engine.resources.fairness.Limit;

/**
 * The bytes of one {@link Share}, and the requests that wait for them. Thread-safe.
 *
 * <p>Large requests wait in the order of their arrival, and together fill at most three quarters of
 * the pool. Small requests may use the whole pool, so they never wait behind large ones.
 */
public final class MemoryPool {

  /** A reservation of up to this size is small. */
  public static final int SMALL_BYTES = 16 << 10;

  private static final long BYTES_PER_READER = 3 << 19;

  private final Share share;
  private final long limit;
  private final Duration patience;

  /**
   * Limits the number of concurrent {@linkplain Reservation#read reads}, because a read holds its
   * result before it can reserve memory for that result.
   */
  private final Semaphore readers;

  private final Set<Waiter> smallWaiters = new LinkedHashSet<>();
  private final Set<Waiter> largeWaiters = new LinkedHashSet<>();
  private final Ledger holders = new Ledger();
  private long used;
  private long waits;
  private long waitedNanos;
  private long refusals;

  private record Waiter(
      Reservation reservation, long bytes, long sinceNanos, CompletableFuture<Void> granted) {}

  /**
   * The figures of a pool, for metrics.
   *
   * @param waiting the number of requests that wait now
   * @param waits the number of finished waits
   * @param waitedNanos the total duration of those waits
   * @param refusals the number of times that a request got no memory
   */
  public record Usage(long usedBytes, int waiting, long waits, long waitedNanos, long refusals) {}

  MemoryPool(Share share, long limit, Duration patience) {
    this.share = share;
    this.limit = limit;
    this.patience = patience;
    this.readers = new Semaphore(Math.clamp(limit / BYTES_PER_READER, 2, 64));
  }

  public long limitBytes() {
    return limit;
  }

  /** Returns the most that a request reserves. A request that needs more gets this much. */
  public long largestBytes() {
    return limit / 2;
  }

  public synchronized Usage usage() {
    return new Usage(used, smallWaiters.size() + largeWaiters.size(), waits, waitedNanos, refusals);
  }

  /** Creates an empty reservation. */
  public Reservation newReservation() {
    return newReservation(Holder.NOBODY);
  }

  /** Creates an empty reservation whose charges count for a holder. */
  public Reservation newReservation(Holder holder) {
    return new Reservation(holder);
  }

  /** Returns the part of this pool that connections and streams may fill, with its holders. */
  public Allowance longLived() {
    return new Allowance(
        Limit.CONNECTION_MEMORY, (long) (limit * MemoryAccount.LONG_LIVED_FILL), holders);
  }

  /** Counts a refusal, and returns the error for the client. */
  public synchronized MemoryExhaustedException refusal() {
    refusals++;
    return new MemoryExhaustedException(
        "%s have reached their limit of %d bytes: retry later".formatted(share.purpose(), limit));
  }

  /** Blocks until a reservation is granted, and throws the reason if it is not. */
  public static void await(CompletableFuture<Void> granted) {
    try {
      granted.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
    }
  }

  private boolean fits(long bytes, boolean small) {
    return used + bytes <= (small ? limit : limit - limit / 4);
  }

  /** Grants memory to the waiters that fit now. Must be called without the lock. */
  private void wake() {
    var granted = new ArrayList<Waiter>();
    synchronized (this) {
      grant(smallWaiters, true, granted);
      grant(largeWaiters, false, granted);
    }
    granted.forEach(waiter -> waiter.granted().complete(null));
  }

  private void grant(Set<Waiter> waiters, boolean small, List<Waiter> granted) {
    for (Iterator<Waiter> queue = waiters.iterator(); queue.hasNext(); ) {
      Waiter first = queue.next();
      if (!fits(first.bytes(), small)) {
        return;
      }
      queue.remove();
      countWait(first);
      first.reservation().add(first.bytes());
      granted.add(first);
    }
  }

  private void countWait(Waiter waiter) {
    waits++;
    waitedNanos += System.nanoTime() - waiter.sinceNanos();
  }

  private void withdraw(Waiter waiter, Supplier<RuntimeException> reason) {
    synchronized (this) {
      if (!smallWaiters.remove(waiter) && !largeWaiters.remove(waiter)) {
        return;
      }
      countWait(waiter);
    }
    waiter.granted().completeExceptionally(reason.get());
    wake();
  }

  /** The memory that one request or connection holds. It waits for one amount at a time. */
  public final class Reservation implements AutoCloseable {

    private long bytes;
    private Holder holder;
    private volatile boolean closed;
    private List<Waiter> waiting = List.of();

    private Reservation(Holder holder) {
      this.holder = holder;
    }

    private void add(long more) {
      bytes += more;
      used += more;
      if (more != 0 && share == Share.CONNECTIONS) {
        holders.add(holder, more);
      }
    }

    /** Counts the bytes for another holder from now on, whatever that one holds already. */
    public void handTo(Holder next) {
      synchronized (MemoryPool.this) {
        long held = bytes;
        add(-held);
        holder = next;
        add(held);
      }
    }

    /** Counts a refusal, and returns an error that says what the holder has. */
    public MemoryExhaustedException refusal() {
      synchronized (MemoryPool.this) {
        MemoryExhaustedException full = MemoryPool.this.refusal();
        return holder.equals(Holder.NOBODY)
            ? full
            : new MemoryExhaustedException(longLived().refusal(holder));
      }
    }

    private long missing(long wantedBytes) {
      return Math.max(0, Math.min(wantedBytes, largestBytes()) - bytes);
    }

    /** Reserves more bytes if they are free and no earlier request waits for them. */
    public boolean tryTake(long more) {
      synchronized (MemoryPool.this) {
        return tryReach(bytes + more);
      }
    }

    private boolean tryReach(long wantedBytes) {
      synchronized (MemoryPool.this) {
        long missing = missing(wantedBytes);
        boolean small = wantedBytes <= SMALL_BYTES;
        boolean first = (small ? smallWaiters : largeWaiters).isEmpty();
        boolean taken = !closed && (missing == 0 || (first && fits(missing, small)));
        add(taken ? missing : 0);
        return taken;
      }
    }

    /**
     * Reserves more bytes as soon as they are free.
     *
     * @return completes on the thread that frees the memory. Fails with {@link
     *     MemoryExhaustedException} if the wait takes too long, and is cancelled by {@link #close}
     */
    public CompletableFuture<Void> whenTaken(long more) {
      synchronized (MemoryPool.this) {
        long wantedBytes = bytes + more;
        if (closed) {
          return CompletableFuture.failedFuture(new CancellationException());
        }
        if (tryReach(wantedBytes)) {
          return CompletableFuture.completedFuture(null);
        }
        var waiter =
            new Waiter(this, missing(wantedBytes), System.nanoTime(), new CompletableFuture<>());
        (wantedBytes <= SMALL_BYTES ? smallWaiters : largeWaiters).add(waiter);
        waiting = List.of(waiter);
        // Completing the copy cancels its timer, which would otherwise keep the request in memory.
        var _ =
            waiter
                .granted()
                .copy()
                .orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((_, _) -> withdraw(waiter, MemoryPool.this::refusal));
        return waiter.granted();
      }
    }

    /**
     * Reserves more bytes, and blocks until they are free.
     *
     * @throws MemoryExhaustedException if the wait takes too long
     */
    public void take(long more) {
      await(whenTaken(more));
    }

    /**
     * Runs a read and reserves memory for its result. If memory is short, discards the result,
     * frees the reservation, waits and reads again, so that no thread waits while it holds a large
     * value.
     *
     * @throws MemoryExhaustedException if the wait takes too long
     */
    public <T> T read(Supplier<T> read, ToIntFunction<T> size) {
      return read(read, size, () -> {});
    }

    /** Like {@link #read(Supplier, ToIntFunction)}, and runs an action before each wait. */
    public <T> T read(Supplier<T> read, ToIntFunction<T> size, Runnable beforeWait) {
      var needed = new AtomicInteger();
      while (true) {
        Optional<T> found = tryRead(read, size, needed);
        if (found.isPresent()) {
          return found.get();
        }
        // Two readers that each kept a part while they waited for more would block each other.
        giveBack();
        beforeWait.run();
        take(needed.get());
      }
    }

    private <T> Optional<T> tryRead(Supplier<T> read, ToIntFunction<T> size, AtomicInteger needed) {
      readers.acquireUninterruptibly();
      try {
        T found = read.get();
        needed.set(size.applyAsInt(found));
        return tryReach(needed.get()) ? Optional.of(found) : Optional.empty();
      } finally {
        readers.release();
      }
    }

    /**
     * Counts bytes of something that cannot wait, such as a new connection or received data.
     *
     * @param fill the fraction of the pool that may be in use afterwards. A fraction below 1 leaves
     *     room for more important uses
     */
    public boolean tryCharge(long more, double fill) {
      synchronized (MemoryPool.this) {
        long most = (long) (limit * fill);
        boolean charged =
            !closed
                && (share == Share.CONNECTIONS
                    ? holders.admits(most, holder, more)
                    : used + more <= most);
        add(charged ? more : 0);
        return charged;
      }
    }

    /** Counts exactly this many bytes, even beyond the limit, because they are already in use. */
    public void setTo(long total) {
      synchronized (MemoryPool.this) {
        add(total - bytes);
      }
      giveBack(0);
    }

    /** Frees some of the bytes. */
    public void giveBack(long some) {
      synchronized (MemoryPool.this) {
        add(-Math.min(some, bytes));
        if (smallWaiters.isEmpty() && largeWaiters.isEmpty()) {
          return;
        }
      }
      wake();
    }

    /** Frees all bytes. The reservation can be used again. */
    public void giveBack() {
      giveBack(Long.MAX_VALUE);
    }

    public boolean isClosed() {
      return closed;
    }

    /** Frees all bytes, cancels a wait, and refuses further use. */
    @Override
    public void close() {
      List<Waiter> abandoned;
      synchronized (MemoryPool.this) {
        closed = true;
        abandoned = waiting;
      }
      abandoned.forEach(waiter -> withdraw(waiter, CancellationException::new));
      giveBack();
    }
  }
}
