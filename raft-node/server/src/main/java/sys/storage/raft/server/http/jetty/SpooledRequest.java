package sys.storage.raft.server.http.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Spool;

/**
 * A request whose body is collected in a {@link Spool} before the handler runs. A slow client
 * therefore blocks no thread and holds no memory that other requests need.
 */
final class SpooledRequest extends Request.Wrapper {

  /**
   * Spooling stops after this many bytes, which is more than any route accepts. The rest of a
   * longer body is streamed to the route, which rejects the request.
   */
  private static final int MAX_BYTES = 8 << 20;

  private static final int PART_BYTES = 32 << 10;

  private final MinimumDataRateEnforcer rate;
  private final Spool spool;
  private final Consumer<Request> onSpooled;

  /** The bytes that did not fit in the spool. They are read after the spooled bytes. */
  private ByteBuffer left = ByteBuffer.allocate(0);

  private Optional<Content.Chunk> failure = Optional.empty();
  private boolean complete;
  private final AtomicLong bytes = new AtomicLong();
  private Optional<MinimumDataRateEnforcer.Transfer> slow = Optional.empty();

  /**
   * @param onSpooled called on another thread when spooling ends, but only if {@link #collect}
   *     returned false; must not block
   */
  SpooledRequest(
      Request request,
      MemoryAccount account,
      MinimumDataRateEnforcer rate,
      Consumer<Request> onSpooled) {
    super(request);
    this.rate = rate;
    this.spool = account.newSpool();
    this.onSpooled = onSpooled;
  }

  /**
   * Spools the bytes that have arrived. Returns true if spooling has ended, because the body is
   * complete or no more of it can be spooled. Otherwise spooling continues as more bytes arrive,
   * and {@code onSpooled} runs when it ends.
   */
  boolean collect() {
    while (true) {
      Content.Chunk chunk = getWrapped().read();
      if (chunk == null) {
        awaitMore();
        return false;
      }
      if (Content.Chunk.isFailure(chunk)) {
        failure = Optional.of(chunk);
        return true;
      }
      complete = chunk.isLast();
      boolean kept = keep(chunk.getByteBuffer());
      chunk.release();
      if (complete || !kept || bytes.get() > MAX_BYTES) {
        return true;
      }
    }
  }

  private boolean keep(ByteBuffer part) {
    bytes.addAndGet(part.remaining());
    try {
      spool.append(part);
      return true;
    } catch (IOException e) {
      left = ByteBuffer.allocate(part.remaining()).put(part).flip();
      return false;
    }
  }

  private void awaitMore() {
    if (slow.isEmpty()) {
      EndPoint client = getConnectionMetaData().getConnection().getEndPoint();
      MinimumDataRateEnforcer.Transfer transfer =
          new MinimumDataRateEnforcer.Transfer() {
            @Override
            long movedBytes() {
              return bytes.get();
            }

            @Override
            boolean isLarge() {
              return bytes.get() > PART_BYTES;
            }

            @Override
            void end() {
              client.close(new IOException("the client sends too slowly"));
            }
          };
      slow = Optional.of(transfer);
      rate.begin(transfer);
    }
    getWrapped()
        .demand(() -> {
          if (collect()) {
            slow.ifPresent(rate::finish);
            onSpooled.accept(this);
          }
        });
  }

  @Override
  public Content.Chunk read() {
    if (spool.remaining() > 0) {
      return fromSpool();
    }
    if (left.hasRemaining()) {
      ByteBuffer part = left;
      left = ByteBuffer.allocate(0);
      return Content.Chunk.from(part, complete);
    }
    if (complete) {
      return Content.Chunk.EOF;
    }
    return failure.orElseGet(super::read);
  }

  private Content.Chunk fromSpool() {
    ByteBuffer part = ByteBuffer.allocate((int) Math.min(PART_BYTES, spool.remaining()));
    try {
      spool.read(part);
    } catch (IOException e) {
      failure = Optional.of(Content.Chunk.from(e, true));
      spool.clear();
      return failure.get();
    }
    boolean last = complete && spool.remaining() == 0 && !left.hasRemaining();
    return Content.Chunk.from(part.flip(), last);
  }

  @Override
  public void demand(Runnable demandCallback) {
    if (spool.remaining() > 0 || left.hasRemaining() || complete || failure.isPresent()) {
      demandCallback.run();
    } else {
      super.demand(demandCallback);
    }
  }

  @Override
  public boolean consumeAvailable() {
    forget();
    return complete || super.consumeAvailable();
  }

  /** Releases the spooled body. Call this once the request has been answered. */
  void forget() {
    slow.ifPresent(rate::finish);
    spool.clear();
    left = ByteBuffer.allocate(0);
  }
}
