package sys.storage.raft.node.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.websocket.api.Callback;

/**
 * The sending side of a connection that many threads share. It has no thread of its own: the thread
 * that calls {@link #flush} does the writing. Messages that are added during a write go into the
 * next frame. Non-blocking.
 */
final class Outbox {

  private static final int FRAME_TARGET_BYTES = 256 << 10;
  private static final long NOBODY = 0;

  /** Writes a frame, and tells the callback when its buffer may be used again. */
  @FunctionalInterface
  interface Wire {
    void write(ByteBuffer frame, Callback written);
  }

  private final Wire wire;
  private final Runnable broken;
  private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean writing = new AtomicBoolean();

  /** The thread that is in {@link Wire#write}. */
  private volatile long writer;

  /**
   * Creates an empty outbox.
   *
   * @param broken runs if a write fails, after which nothing more is written
   */
  Outbox(Wire wire, Runnable broken) {
    this.wire = wire;
    this.broken = broken;
  }

  /** Adds a message without sending it. */
  void add(byte[] message) {
    waiting.add(message);
  }

  /** Has the executor send the queued messages. Sends them now if the executor has shut down. */
  void flushOn(Executor sender) {
    try {
      sender.execute(this::flush);
    } catch (RejectedExecutionException _) {
      flush();
    }
  }

  /** Sends all queued messages, unless another thread is already sending. */
  void flush() {
    long self = Thread.currentThread().threadId();
    while (!waiting.isEmpty() && writing.compareAndSet(false, true)) {
      writer = self;
      ByteBuffer frame = next();
      if (!frame.hasRemaining()) {
        writing.set(false);
        continue;
      }
      wire.write(frame, Callback.from(this::written, _ -> broken.run()));
      writer = NOBODY;
    }
  }

  /**
   * Continues after a write. If the write completed synchronously, the loop in {@link #flush}
   * continues instead, which avoids recursion.
   */
  private void written() {
    boolean looksAgain = writer == Thread.currentThread().threadId();
    writing.set(false);
    if (!looksAgain) {
      flush();
    }
  }

  private ByteBuffer next() {
    List<byte[]> messages = new ArrayList<>();
    int bytes = 0;
    while (bytes < FRAME_TARGET_BYTES) {
      byte[] message = waiting.poll();
      if (message == null) {
        break;
      }
      messages.add(message);
      bytes += message.length;
    }
    if (messages.size() == 1) {
      return ByteBuffer.wrap(messages.getFirst());
    }
    ByteBuffer frame = ByteBuffer.allocate(bytes);
    messages.forEach(frame::put);
    return frame.flip();
  }
}
