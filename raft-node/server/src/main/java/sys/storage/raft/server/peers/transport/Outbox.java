package sys.storage.raft.server.peers.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.websocket.api.Callback;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.http.jetty.FragmentWriter;

/**
 * The sending side of a connection that many threads share. It has no thread of its own: the thread
 * that calls {@link #flush} does the writing. Messages that are added during a write go into the
 * next frame. Messages wait in the account's spools, so a paused receiver cannot fill the heap.
 * Non-blocking.
 */
final class Outbox {

  private static final int FRAME_TARGET_BYTES = 256 << 10;
  private static final long NOBODY = 0;

  private final FragmentWriter.Wire wire;
  private final MemoryAccount account;
  private final Runnable broken;
  private final Queue<Payload> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean writing = new AtomicBoolean();

  /** The thread that is in {@link Wire#write}. */
  private volatile long writer;

  private volatile boolean closed;

  /**
   * Creates an empty outbox.
   *
   * @param broken runs if a write fails, after which nothing more is written
   */
  Outbox(FragmentWriter.Wire wire, MemoryAccount account, Runnable broken) {
    this.account = account;
    this.wire = wire;
    this.broken = broken;
  }

  /**
   * Adds a message without sending it.
   *
   * @throws MemoryExhaustedException if there is no room for the message
   */
  void add(byte[] head, byte[] payload) {
    try (Payload held = account.hold(payload, 0)) {
      waiting.add(held.withPrefix(head));
    }
    if (closed) {
      close();
    }
  }

  /** Discards the queued messages, and any that are added later. */
  void close() {
    closed = true;
    for (Payload message = waiting.poll(); message != null; message = waiting.poll()) {
      message.close();
    }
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
      List<Payload> messages = next();
      if (messages.isEmpty()) {
        writing.set(false);
        continue;
      }
      write(messages, Callback.from(this::written, _ -> fail()));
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

  private void fail() {
    close();
    broken.run();
  }

  /** Takes small messages that fill about a frame, or else one large message. */
  private List<Payload> next() {
    List<Payload> messages = new ArrayList<>();
    long bytes = 0;
    for (Payload next = waiting.peek();
        next != null && bytes < FRAME_TARGET_BYTES;
        next = waiting.peek()) {
      boolean large = next.size() > FragmentWriter.FRAGMENT_BYTES;
      if (large && !messages.isEmpty()) {
        break;
      }
      // The removal fails if another thread has just closed the outbox.
      if (waiting.remove(next)) {
        messages.add(next);
        bytes += large ? FRAME_TARGET_BYTES : next.size();
      }
    }
    return messages;
  }

  private void write(List<Payload> messages, Callback written) {
    if (messages.getFirst().size() > FragmentWriter.FRAGMENT_BYTES) {
      FragmentWriter.send(wire, messages.getFirst(), account, written);
      return;
    }
    int bytes = 0;
    for (Payload message : messages) {
      bytes += (int) message.size();
    }
    ByteBuffer frame = ByteBuffer.allocate(bytes);
    try {
      for (Payload message : messages) {
        var _ = message.read(0, frame);
      }
    } catch (IOException e) {
      written.fail(e);
      return;
    } finally {
      messages.forEach(Payload::close);
    }
    wire.write(frame.flip(), true, written);
  }
}
