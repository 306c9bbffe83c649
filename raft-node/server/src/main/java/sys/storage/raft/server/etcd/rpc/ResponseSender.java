package sys.storage.raft.server.etcd.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Share;

/**
 * Sends one response at its client's pace. Only one chunk at a time is in Netty's buffers. Chunks
 * are large while {@link Share#SOCKETS} has room, and small otherwise, so sending never waits for
 * memory. Thread-safe.
 */
public final class ResponseSender {

  private static final Logger log = LoggerFactory.getLogger(ResponseSender.class);

  private static final int SMALL_CHUNK_BYTES = 2 << 10;
  private static final int MEDIUM_CHUNK_BYTES = 32 << 10;
  private static final int LARGE_CHUNK_BYTES = 128 << 10;

  /** Large chunks use only a part of the share, so that most responses get medium ones. */
  private static final double LARGE_FILL = 0.25;

  /** The objects of one queued message, besides its bytes. */
  private static final int MESSAGE_BYTES = 128;

  private final ChannelHandlerContext context;
  private final CallRegistry port;
  private final Function<ByteBuf, Object> asFrame;
  private final Runnable onReady;
  private final Reservation buffers;

  private final Queue<Item> queue = new ArrayDeque<>();
  private long queuedBytes;
  private int largeBodies;
  private int chunkBytes = SMALL_CHUNK_BYTES;
  private boolean scheduled;
  private boolean ended;

  /** Whether a chunk is in Netty's buffers. Only the event loop uses this field. */
  private boolean writing;

  private sealed interface Item {}

  private record Body(ByteSource source) implements Item {}

  private record Frame(Object frame, Optional<Runnable> written) implements Item {}

  /**
   * @param asFrame wraps a chunk for the channel's protocol
   * @param onReady runs on the event loop after a chunk is written, if {@link #isReady} holds
   */
  public ResponseSender(
      ChannelHandlerContext context,
      CallRegistry port,
      Function<ByteBuf, Object> asFrame,
      Runnable onReady) {
    this.context = context;
    this.port = port;
    this.asFrame = asFrame;
    this.onReady = onReady;
    this.buffers = port.account().newReservation(Share.SOCKETS);
  }

  /** Queues a frame that precedes the body. */
  public synchronized void addHead(Object frame) {
    if (!ended) {
      queue.add(new Frame(frame, Optional.empty()));
    }
  }

  /** Queues bytes of the body, and takes over their ownership. */
  public synchronized void add(ByteSource source) {
    if (ended) {
      source.close();
    } else {
      queue.add(new Body(source));
      queuedBytes += weight(source);
      largeBodies += source.payload().isLarge() ? 1 : 0;
    }
  }

  /** Queues the last frame. Anything that is added later is dropped. */
  public synchronized void addLast(Object frame, Runnable written) {
    if (!ended) {
      ended = true;
      queue.add(new Frame(frame, Optional.of(written)));
    }
  }

  private static long weight(ByteSource source) {
    return source.payload().size() + MESSAGE_BYTES;
  }

  /** Whether the client has taken most of what was queued. */
  public synchronized boolean isReady() {
    return !ended && queuedBytes < chunkBytes();
  }

  private synchronized int chunkBytes() {
    growTo(MEDIUM_CHUNK_BYTES, SMALL_CHUNK_BYTES, 1);
    growTo(LARGE_CHUNK_BYTES, MEDIUM_CHUNK_BYTES, LARGE_FILL);
    return chunkBytes;
  }

  private void growTo(int larger, int from, double fill) {
    // TLS and the queued messages can each need as much memory as the chunk itself.
    if (chunkBytes == from && queuedBytes >= from && buffers.tryCharge(2L * larger, fill)) {
      chunkBytes = larger;
    }
  }

  /** Starts sending what is queued. */
  public void flush() {
    if (context.executor().inEventLoop()) {
      send();
    } else {
      sendLater();
    }
  }

  private void sendLater() {
    synchronized (this) {
      if (scheduled || queue.isEmpty()) {
        return;
      }
      scheduled = true;
    }
    CallRegistry.onLoop(context.executor(), this::send);
  }

  private synchronized Optional<Item> first() {
    return Optional.ofNullable(queue.peek());
  }

  private synchronized void removeFirst() {
    if (queue.remove() instanceof Body(ByteSource source) && source.payload().isLarge()) {
      largeBodies--;
    }
  }

  private void send() {
    synchronized (this) {
      scheduled = false;
    }
    for (Optional<Item> next = first(); next.isPresent(); next = first()) {
      if (next.get() instanceof Frame(Object frame, Optional<Runnable> written)) {
        removeFirst();
        var future = context.write(frame);
        written.ifPresent(then -> future.addListener(_ -> then.run()));
      } else if (writing) {
        break;
      } else {
        writeChunk();
      }
    }
    if (holdsLargeBody()) {
      port.slowClients().waitsFor(this, context.channel());
    }
    context.flush();
  }

  private synchronized boolean holdsLargeBody() {
    return largeBodies > 0;
  }

  private synchronized int nextChunkBytes() {
    return (int) Math.min(chunkBytes(), queuedBytes);
  }

  private void writeChunk() {
    int size = nextChunkBytes();
    ByteBuf chunk = context.alloc().ioBuffer(size, size);
    ByteBuffer into = chunk.nioBuffer(0, size);
    int start = into.position();
    long finishedBytes = 0;
    try {
      while (into.hasRemaining() && first().orElse(null) instanceof Body(ByteSource source)) {

        if (source.read(into)) {
          removeFirst();
          finishedBytes += weight(source);
          source.close();
        }
      }
    } catch (IOException e) {
      chunk.release();
      writing = true; // Stops the loop that called this method.
      abort(e);
      return;
    }
    writing = true;
    long finished = finishedBytes;
    var _ =
        context
            .write(asFrame.apply(chunk.writerIndex(into.position() - start)))
            .addListener(write -> written(write.isSuccess(), finished));
  }

  private void written(boolean success, long finishedBytes) {
    writing = false;
    port.slowClients().moved(this);
    if (!success) {
      abort();
      return;
    }
    synchronized (this) {
      queuedBytes -= finishedBytes;
      if (queuedBytes == 0 && chunkBytes > SMALL_CHUNK_BYTES) {
        chunkBytes = SMALL_CHUNK_BYTES;
        buffers.giveBack();
      }
    }
    if (first().isPresent()) {
      sendLater(); // A task of its own lets the other connections take their turn.
    }
    if (isReady()) {
      onReady.run();
    }
  }

  /** Closes the channel, because a part of the response cannot be produced. */
  public void abort(IOException cause) {
    log.warn(
        "a response is aborted, because its temporary file is unreadable: {}", cause.toString());
    synchronized (this) {
      ended = true;
    }
    CallRegistry.onLoop(context.executor(), this::abort);
  }

  private void abort() {
    close();
    var _ = context.close();
  }

  /** Discards what has not been sent. Call this on the event loop when the channel closes. */
  public synchronized void close() {
    ended = true;
    for (Item item : queue) {
      if (item instanceof Body(ByteSource source)) {
        source.close();
      }
    }
    queue.clear();
    largeBodies = 0;
    if (chunkBytes > SMALL_CHUNK_BYTES || queuedBytes > 0) {
      buffers.close();
    }
    port.slowClients().moved(this);
  }
}
