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
 * The memory for what clients send and are sent: bodies of requests in hand and values of answers
 * not yet written, of all connections together. Whoever finds none left waits a moment and is then
 * turned away; so many large values at once make a node slow and never end it. Any thread.
 */
public final class RequestMemory {

  /**
   * A value is in memory several times: as it came, as a command, in a frame of the log and in one
   * for each peer. Half of the heap is for everything else.
   */
  private static final int SHARE_OF_HEAP = 12;

  private static final long HEAP_BYTES_PER_READER = 16 << 20;

  /** Memory comes back soon: its holder is at work, not at the mercy of a client. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final String TAKEN = RequestMemory.class.getName();

  /** What takes no more has memory of its own: it does not wait behind large values. */
  public static final int SMALL_BYTES = 16 << 10;

  private static final int SHARE_OF_SMALL = 4;

  private final int limitBytes;
  private final Semaphore left;
  private final Semaphore leftForSmall;
  private final Duration patience;

  /** Each has something in hand that is not accounted for yet: a value or a page, twice. */
  private final Semaphore readers =
      new Semaphore(Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_READER, 2, 64));

  /**
   * @param limitBytes a single request may be larger: it then takes all of this
   */
  public RequestMemory(int limitBytes) {
    this(limitBytes, 0, PATIENCE);
  }

  /**
   * @param patience how long a request waits for what others have
   */
  RequestMemory(int limitBytes, int smallLimitBytes, Duration patience) {
    this.limitBytes = limitBytes;
    this.left = new Semaphore(limitBytes, true);
    this.leftForSmall = new Semaphore(smallLimitBytes);
    this.patience = patience;
  }

  /** Makes one of as much as this JVM's heap allows. */
  public static RequestMemory ofHeap() {
    int bytes = (int) Math.min(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP, Integer.MAX_VALUE);
    return new RequestMemory(bytes, bytes / SHARE_OF_SMALL, PATIENCE);
  }

  /** All that there is. */
  public int limitBytes() {
    return limitBytes;
  }

  /** For something that takes and gives back; by one thread at a time. */
  public Taken nothingTaken() {
    return new Taken();
  }

  /** Notes what the request takes: whoever notes it gives it back, when all is written. */
  static void note(Request request, Taken taken) {
    request.setAttribute(TAKEN, taken);
  }

  /** What a request has taken. */
  public static Taken of(Context ctx) {
    return Objects.requireNonNull(ctx.<Taken>attribute(TAKEN), "a port without request memory");
  }

  /** What one request has taken. */
  public final class Taken {

    private int bytes;
    private int smallBytes;

    private Taken() {}

    /**
     * Blocks.
     *
     * @throws ProblemException 503 when others have it all for too long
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
     * Reads what is to be answered; again, when it had to wait for memory: nobody waits with a
     * large value in hand.
     *
     * @throws ProblemException 503 when others have it all for too long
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

    /** Takes a little, if there is any at once. */
    public boolean tryTake(int more) {
      return takeSmall(more);
    }

    /** Takes as much as is needed, if that is there at once. */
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
