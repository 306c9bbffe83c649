package sys.storage.raft.server.http.jetty;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Spool;

/**
 * A response that accepts writes even when the client is not reading. Unsent bytes go to a {@link
 * Spool} and are sent from there. A slow client therefore ties up neither a thread nor the memory
 * of the value that it requested. The writer waits only if the spool is out of space.
 *
 * <p>Only one thread may write at a time. This object is also the callback that the handler
 * completes when it has finished.
 */
public final class SpooledResponse extends Response.Wrapper implements Callback {

  /**
   * A response is sent in parts of at most this size. For a slow client, the current part stays in
   * memory and the rest is spooled.
   */
  static final int PART_BYTES = 8 << 10;

  private static final String ATTRIBUTE = SpooledResponse.class.getName();

  private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  private final MinimumDataRateEnforcer rate;
  private final EndPoint client;
  private final Callback exchange;
  private final Runnable whenWritten;

  private final Object lock = new Object();
  private final Spool spool;
  private ByteBuffer part = EMPTY;

  /** True while a part is being sent. Later writes must queue behind that part. */
  private boolean sending;

  private boolean begun;
  private volatile boolean bypassed;
  private boolean lastWritten;
  private volatile boolean lastSent;

  /** A write that did not fit in the spool. It resumes when all earlier bytes have been sent. */
  private Runnable waiting = SpooledResponse::nothing;

  /** True if the handler has finished but the response is still being sent. */
  private boolean ending;

  private Optional<Throwable> failure = Optional.empty();
  private Optional<MinimumDataRateEnforcer.Transfer> slow = Optional.empty();
  private volatile long sentBytes;

  /**
   * Wraps the response of one exchange.
   *
   * @param exchange completed when the last byte has been sent
   * @param whenWritten called when the handler has nothing more to write
   */
  SpooledResponse(
      Request request,
      Response response,
      Callback exchange,
      MemoryAccount account,
      MinimumDataRateEnforcer rate,
      Runnable whenWritten) {
    super(request, response);
    this.exchange = exchange;
    this.rate = rate;
    this.client = request.getConnectionMetaData().getConnection().getEndPoint();
    this.whenWritten = whenWritten;
    this.spool = account.newSpool();
    request.setAttribute(ATTRIBUTE, this);
  }

  /** Returns the response of a request. */
  public static SpooledResponse of(Context ctx) {
    return Objects.requireNonNull(
        ctx.<SpooledResponse>attribute(ATTRIBUTE), "a request outside the regular path");
  }

  /** Makes each write wait for the client instead of being copied. Call before the first write. */
  void bypassSpool() {
    bypassed = true;
  }

  @Override
  public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
    ByteBuffer bytes = content == null ? EMPTY.duplicate() : content;
    if (bypassed || isWhole(last, bytes)) {
      super.write(last, bytes, callback);
      return;
    }
    do {
      synchronized (lock) {
        if (failure.isPresent()) {
          break;
        }
        if (sending) {
          if (keep(last, bytes)) {
            break;
          }
          waiting = () -> write(last, bytes, callback);
          return;
        }
        sending = true;
        fill(bytes);
        lastSent = last && !bytes.hasRemaining();
        lastWritten = lastSent;
      }
      if (send()) {
        synchronized (lock) {
          sending = false;
        }
      }
    } while (bytes.hasRemaining());
    failure().ifPresentOrElse(callback::failed, callback::succeeded);
  }

  /**
   * Returns whether this one write is the entire response and is small. Most responses are like
   * that. They are sent directly, because copying them would gain nothing.
   */
  private boolean isWhole(boolean last, ByteBuffer bytes) {
    synchronized (lock) {
      boolean whole = last && !begun && bytes.remaining() <= PART_BYTES;
      begun = true;
      lastWritten |= whole;
      lastSent |= whole;
      return whole;
    }
  }

  private static void nothing() {}

  private void fill(ByteBuffer bytes) {
    int some = Math.min(bytes.remaining(), PART_BYTES);
    if (part.capacity() < some) {
      part = ByteBuffer.allocate(some);
    }
    part.clear().put(bytes.slice().limit(some)).flip();
    bytes.position(bytes.position() + some);
  }

  private boolean keep(boolean last, ByteBuffer bytes) {
    try {
      spool.append(bytes);
      lastWritten |= last;
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private Optional<Throwable> failure() {
    synchronized (lock) {
      return failure;
    }
  }

  /**
   * Sends the current part and returns whether the write completed at once. If it did not, the
   * write's callback later calls {@link #drain} to send the rest.
   */
  private boolean send() {
    var partWrite = new PartWrite(part.remaining());
    super.write(lastSent, part, partWrite);
    return partWrite.hasHappened();
  }

  /** The callback for the write of one part. */
  private final class PartWrite implements Callback {
    private final int bytes;
    private boolean happened;
    private boolean awaited;

    private PartWrite(int bytes) {
      this.bytes = bytes;
    }

    private boolean hasHappened() {
      synchronized (lock) {
        awaited = !happened;
        if (awaited && slow.isEmpty()) {
          var reader = new SlowReader(sentBytes);
          slow = Optional.of(reader);
          rate.begin(reader);
        }
        return happened;
      }
    }

    @Override
    public void succeeded() {
      synchronized (lock) {
        sentBytes += bytes;
        happened = true;
        if (!awaited) {
          return;
        }
      }
      drain();
    }

    @Override
    public void failed(Throwable cause) {
      synchronized (lock) {
        happened = true;
      }
      fail(cause);
    }
  }

  private final class SlowReader extends MinimumDataRateEnforcer.Transfer {
    private final long before;

    private SlowReader(long before) {
      this.before = before;
    }

    @Override
    long movedBytes() {
      return sentBytes - before;
    }

    @Override
    boolean isLarge() {
      synchronized (lock) {
        return spool.isLarge();
      }
    }

    @Override
    void end() {
      client.close(new IOException("the client reads too slowly"));
    }
  }

  /** Sends spooled bytes for as long as the writes complete at once. */
  private void drain() {
    Optional<Runnable> next = load();
    while (next.isEmpty() && send()) {
      next = load();
    }
    next.ifPresent(Runnable::run);
  }

  /**
   * Loads the next part from the spool. Returns empty if a part was loaded, and the caller must
   * then send it. If there is nothing to send, returns an action that the caller must run instead.
   */
  private Optional<Runnable> load() {
    synchronized (lock) {
      if (failure.isPresent()) {
        return Optional.of(SpooledResponse::nothing);
      }
      if (spool.remaining() == 0) {
        Runnable next = ending ? exchange::succeeded : waiting;
        settle();
        return Optional.of(next);
      }
      part = part.capacity() < PART_BYTES ? ByteBuffer.allocate(PART_BYTES) : part.clear();
      try {
        spool.read(part);
      } catch (IOException e) {
        return Optional.of(() -> fail(e));
      }
      part.flip();
      lastSent = lastWritten && spool.remaining() == 0;
      return Optional.empty();
    }
  }

  private void fail(Throwable cause) {
    Runnable next;
    synchronized (lock) {
      if (failure.isPresent()) {
        return;
      }
      failure = Optional.of(cause);
      next = ending ? () -> exchange.failed(cause) : waiting;
      settle();
    }
    next.run();
  }

  private void settle() {
    sending = false;
    ending = false;
    waiting = SpooledResponse::nothing;
    spool.clear();
    slow.ifPresent(rate::finish);
    slow = Optional.empty();
    lock.notifyAll();
  }

  /**
   * Blocks until everything written has reached the client or the socket buffers. A route that
   * streams an endless response calls this method, so that it does not write faster than the client
   * reads.
   *
   * @throws IOException if the client has disconnected
   */
  public void awaitTaken() throws IOException, InterruptedException {
    synchronized (lock) {
      while (sending) {
        lock.wait();
      }
      if (failure.isPresent()) {
        throw new IOException("the client has disconnected", failure.get());
      }
    }
  }

  @Override
  public boolean hasLastWrite() {
    synchronized (lock) {
      return lastWritten || super.hasLastWrite();
    }
  }

  @Override
  public void succeeded() {
    whenWritten.run();
    synchronized (lock) {
      if (sending) {
        ending = true;
        return;
      }
    }
    failure().ifPresentOrElse(exchange::failed, exchange::succeeded);
  }

  @Override
  public void failed(Throwable cause) {
    whenWritten.run();
    synchronized (lock) {
      failure = failure.or(() -> Optional.of(cause));
      settle();
    }
    exchange.failed(cause);
  }
}
