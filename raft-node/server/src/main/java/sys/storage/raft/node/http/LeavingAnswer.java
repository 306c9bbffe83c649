package sys.storage.raft.node.http;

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

/**
 * A response that takes what is written even when the client does not: the rest goes to a {@link
 * Spool} and from there to the client, without a thread and without the memory of the value that is
 * sent. Only when there is no room for that does the writer wait. Written to by one thread at a
 * time; also the callback by which the handler says that it has finished.
 */
public final class LeavingAnswer extends Response.Wrapper implements Callback {

  /** The part of the answer to a slow client that is in memory. */
  static final int PART_BYTES = 8 << 10;

  private static final String ATTRIBUTE = LeavingAnswer.class.getName();

  private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  private final SpoolSpace space;
  private final DataRate rate;
  private final EndPoint client;
  private final Callback exchange;
  private final Runnable whenWritten;

  private final Object lock = new Object();
  private final Spool spool;
  private ByteBuffer part = EMPTY;

  /** A part is on its way to the client: what comes next has to wait. */
  private boolean sending;

  private boolean begun;
  private boolean lastWritten;
  private volatile boolean lastSent;

  /** A write for which there is no room: goes on when all before it has left. */
  private Runnable waiting = LeavingAnswer::nothing;

  /** The handler has finished, and the exchange has not. */
  private boolean ending;

  private Optional<Throwable> failure = Optional.empty();
  private Optional<DataRate.Transfer> slow = Optional.empty();
  private volatile long sentBytes;

  /**
   * For one exchange.
   *
   * @param exchange told when the last byte has left
   * @param whenWritten called when the handler has nothing more to write
   */
  LeavingAnswer(
      Request request,
      Response response,
      Callback exchange,
      SpoolSpace space,
      DataRate rate,
      Runnable whenWritten) {
    super(request, response);
    this.exchange = exchange;
    this.space = space;
    this.rate = rate;
    this.client = request.getConnectionMetaData().getConnection().getEndPoint();
    this.whenWritten = whenWritten;
    this.spool = new Spool(space);
    request.setAttribute(ATTRIBUTE, this);
  }

  /** The answer to a request. */
  public static LeavingAnswer of(Context ctx) {
    return Objects.requireNonNull(
        ctx.<LeavingAnswer>attribute(ATTRIBUTE), "a request that passed no gate");
  }

  @Override
  public void write(boolean last, @Nullable ByteBuffer content, Callback callback) {
    ByteBuffer bytes = content == null ? EMPTY.duplicate() : content;
    if (isWhole(last, bytes)) {
      super.write(true, bytes, callback);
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

  /** Most answers are small, and written at once: nothing is gained by a copy of them. */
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
      space.complain(e);
      return false;
    }
  }

  private Optional<Throwable> failure() {
    synchronized (lock) {
      return failure;
    }
  }

  /** Whether the part has left already; otherwise {@link #drain} goes on when it has. */
  private boolean send() {
    var departure = new Departure(part.remaining());
    super.write(lastSent, part, departure);
    return departure.hasHappened();
  }

  /** One part on its way. */
  private final class Departure implements Callback {
    private final int bytes;
    private boolean happened;
    private boolean awaited;

    private Departure(int bytes) {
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

  private final class SlowReader extends DataRate.Transfer {
    private final long before;

    private SlowReader(long before) {
      this.before = before;
    }

    @Override
    long movedBytes() {
      return sentBytes - before;
    }

    @Override
    void end() {
      client.close(new IOException("the client reads too slowly"));
    }
  }

  /** Sends what is in the spool, as far as the client takes it at once. */
  private void drain() {
    Optional<Runnable> next = load();
    while (next.isEmpty() && send()) {
      next = load();
    }
    next.ifPresent(Runnable::run);
  }

  /** Fills the next part; when there is none, says what has waited for that. */
  private Optional<Runnable> load() {
    synchronized (lock) {
      if (failure.isPresent()) {
        return Optional.of(LeavingAnswer::nothing);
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
    waiting = LeavingAnswer::nothing;
    spool.close();
    slow.ifPresent(rate::finish);
    slow = Optional.empty();
    lock.notifyAll();
  }

  /**
   * Blocks until the client has taken what was written, as far as the system's buffers do not hold
   * it. For answers without an end.
   *
   * @throws IOException when the client has gone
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
