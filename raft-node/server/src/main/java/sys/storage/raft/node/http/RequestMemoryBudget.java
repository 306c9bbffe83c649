package sys.storage.raft.node.http;

import io.javalin.http.Context;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.eclipse.jetty.server.Request;
import sys.storage.raft.client.Problem;

/**
 * A memory budget that all connections share. It covers the bodies of requests in progress and the
 * values in responses that are not written yet. If the budget is exhausted, a request waits briefly
 * for memory and is rejected if none becomes free. Many concurrent large values can therefore slow
 * a node down but cannot crash it. Thread-safe.
 */
public final class RequestMemoryBudget {

  /**
   * The heap size is divided by this number to get the budget. The share is small because a value
   * is in memory several times: as received, as a command, in a log frame and in one frame per
   * peer. All those copies together must leave half of the heap for everything else.
   */
  private static final int SHARE_OF_HEAP = 12;

  private static final long HEAP_BYTES_PER_READER = 16 << 20;

  /**
   * How long a request waits for memory. The wait is normally short, because requests that hold
   * memory never wait for a client.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final String TAKEN = RequestMemoryBudget.class.getName();

  /** Requests up to this size have a separate budget, so they do not wait behind large values. */
  public static final int SMALL_BYTES = 16 << 10;

  private static final int SHARE_OF_SMALL = 4;

  private final int limitBytes;
  private final Semaphore left;
  private final Semaphore leftForSmall;
  private final Duration patience;

  /**
   * Limits the number of concurrent reads. The limit is needed because a read can reserve memory
   * only after it knows the size of its result. Until then, the read holds two copies of that
   * result (a value or a page of keys), which the budget does not count.
   */
  private final Semaphore readers =
      new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_READER, 2, 64));

  /**
   * @param limitBytes the size of the budget; a request that needs more is still allowed, and
   *     reserves the whole budget
   */
  public RequestMemoryBudget(int limitBytes) {
    this(limitBytes, 0, PATIENCE);
  }

  /**
   * @param patience how long a request waits for memory that other requests hold
   */
  RequestMemoryBudget(int limitBytes, int smallLimitBytes, Duration patience) {
    this.limitBytes = limitBytes;
    this.left = new Semaphore(limitBytes, true);
    this.leftForSmall = new Semaphore(smallLimitBytes);
    this.patience = patience;
  }

  /** Creates a budget that is sized for this JVM's heap. */
  public static RequestMemoryBudget ofHeap() {
    int bytes = (int) Math.min(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP, Integer.MAX_VALUE);
    return new RequestMemoryBudget(bytes, bytes / SHARE_OF_SMALL, PATIENCE);
  }

  /** Returns the size of the budget. */
  public int limitBytes() {
    return limitBytes;
  }

  /** Creates an empty reservation, which only one thread at a time may use. */
  public Reservation newReservation() {
    return new Reservation();
  }

  /**
   * Attaches a reservation to a request. The caller must release the reservation once the response
   * is written.
   */
  public static void note(Request request, Reservation taken) {
    request.setAttribute(TAKEN, taken);
  }

  /** Returns the reservation of a request. */
  public static Reservation of(Context ctx) {
    return Objects.requireNonNull(
        ctx.<Reservation>attribute(TAKEN), "a port without request memory");
  }

  /** The memory that one request has reserved. */
  public final class Reservation {

    private int bytes;
    private int smallBytes;

    private Reservation() {}

    /**
     * Reserves more bytes, and blocks until they are available.
     *
     * @throws ProblemException 503 if other requests hold the memory for too long
     */
    public void take(int more) {
      if (takeSmall(more)) {
        return;
      }
      int missing = missing(bytes + smallBytes + (long) more);
      try {
        if (left.tryAcquire(missing, patience.toMillis(), TimeUnit.MILLISECONDS)) {
          bytes += missing;
          return;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      throw ProblemException.retryLater(
          Problem.OVERLOADED,
          "Overloaded",
          "requests in progress have reached their memory limit of %d bytes: retry later"
              .formatted(limitBytes));
    }

    /**
     * Runs a read and reserves memory for its result. If memory is short, discards the result,
     * waits and reads again, so that no thread waits while it holds a large value.
     *
     * @throws ProblemException 503 if other requests hold the memory for too long
     */
    public <T> T read(Supplier<T> read, ToIntFunction<T> size) {
      int missing = 0;
      while (true) {
        take(missing);
        readers.acquireUninterruptibly();
        try {
          T found = read.get();
          missing = missing(size.applyAsInt(found));
          if (takeSmall(missing)) {
            return found;
          }
          if (left.tryAcquire(missing)) {
            bytes += missing;
            return found;
          }
        } finally {
          readers.release();
        }
      }
    }

    /** Reserves bytes from the budget for small requests, without blocking. */
    public boolean tryTake(int more) {
      return takeSmall(more);
    }

    /** Reserves any number of bytes, without blocking. */
    public boolean tryTakeAny(int more) {
      if (takeSmall(more)) {
        return true;
      }
      int missing = missing(bytes + smallBytes + (long) more);
      boolean taken = left.tryAcquire(missing);
      bytes += taken ? missing : 0;
      return taken;
    }

    private boolean takeSmall(int more) {
      boolean taken = smallBytes + more <= SMALL_BYTES && leftForSmall.tryAcquire(more);
      smallBytes += taken ? more : 0;
      return taken;
    }

    private int missing(long wantedBytes) {
      return (int) Math.max(0, Math.min(wantedBytes, limitBytes) - bytes - smallBytes);
    }

    public void giveBack() {
      left.release(bytes);
      leftForSmall.release(smallBytes);
      bytes = 0;
      smallBytes = 0;
    }
  }
}
