package sys.storage.raft.server.http.stream;

import com.google.common.collect.Lists;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.clients.threads.SharedThread;
import sys.storage.raft.server.http.jetty.FragmentWriter;
import sys.storage.raft.server.http.jetty.SessionWire;

/**
 * The sending side of a {@code /stream} WebSocket. Replies are sent as soon as they are ready, with
 * all pending replies in one frame. Any thread may add a reply. Adding a reply never blocks, even
 * if the client is slow.
 */
final class StreamReplyWriter {

  private static final long WRITE_TIMEOUT_SECONDS = 10;

  /** Reads wait while this much of the earlier large replies has not been sent. */
  private static final long MAX_SPOOLED_BYTES = 8 << 20;

  private final NodeView node;
  private final Session session;
  private final MemoryAccount account;
  private final SharedThread reads;

  private final Object lock = new Object();
  private final Queue<Answer> waiting = new ArrayDeque<>();

  /** Whether some thread has already taken on sending the pending replies. */
  private boolean sending;

  private boolean broken;
  private long spooledBytes;

  /** What one frame is made of. */
  private sealed interface Answer {}

  /** A reply that shares a frame with others. Its request's memory counts it. */
  private record Small(StreamReply reply, Runnable left) implements Answer {}

  /** A reply that has a frame of its own, and waits for the client in a spool. */
  private record Large(Payload frame) implements Answer {}

  StreamReplyWriter(NodeView node, Session session, MemoryAccount account, SharedThread reads) {
    this.reads = reads;
    this.account = account;
    this.node = node;
    this.session = session;
  }

  /**
   * Sends a reply with the next frame.
   *
   * @param left frees the request's memory. Runs when the reply has been written, spooled or
   *     discarded
   */
  void add(StreamReply reply, Runnable left) {
    add(
        StreamCodec.bytesOf(reply) > FragmentWriter.FRAGMENT_BYTES
            ? spool(reply, left)
            : new Small(reply, left));
  }

  /** Returns whether every reply has been written. After a discarded one, that is never so. */
  boolean isIdle() {
    synchronized (lock) {
      return !broken && !sending && spooledBytes == 0;
    }
  }

  /** Blocks while the client is far behind with reading large replies. */
  void awaitRoom() {
    synchronized (lock) {
      try {
        while (spooledBytes > MAX_SPOOLED_BYTES) {
          reads.leave();
          lock.wait();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Only the reply to a read is large, so an error in its place hides no write. */
  private Answer spool(StreamReply reply, Runnable left) {
    reads.leave(); // The spool may write to a file.
    try {
      Payload frame = account.hold(StreamCodec.encodeReplies(List.of(reply)).array(), 0);
      synchronized (lock) {
        spooledBytes += frame.size();
      }
      left.run();
      return new Large(frame);
    } catch (MemoryExhaustedException e) {
      byte[] text = String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8);
      return new Small(
          new StreamReply(reply.id(), StreamReply.Status.OVERLOADED, 0, 0, text), left);
    }
  }

  /** Frees a reply that has been written, or never will be. */
  private void free(Answer answer) {
    switch (answer) {
      case Small small -> small.left().run();
      case Large(Payload frame) -> {
        frame.close();
        synchronized (lock) {
          spooledBytes -= frame.size();
          lock.notifyAll();
        }
      }
    }
  }

  private void add(Answer answer) {
    boolean lost;
    boolean begins;
    synchronized (lock) {
      lost = broken;
      begins = !lost && !sending;
      if (!lost) {
        waiting.add(answer);
        sending = true;
      }
    }
    if (lost) {
      free(answer);
    } else if (begins
        && !node.view().map(member -> member.afterAnswers(this::sendFirstFrame)).orElse(false)) {
      // The caller is not the thread that answers writes, so send after the queued reads. Their
      // replies then share the frame.
      reads.execute(this::sendFirstFrame);
    }
  }

  /**
   * Sends one frame and leaves any further frames to a new thread. The calling thread also answers
   * other requests, so a long queue of replies must not keep it busy.
   */
  private void sendFirstFrame() {
    if (sendFrame()) {
      Thread.startVirtualThread(this::send);
    }
  }

  /** Sends until no reply is pending. Replies that arrive during a write go into the next frame. */
  private void send() {
    boolean more = true;
    while (more) {
      more = sendFrame();
    }
  }

  /**
   * Sends one frame without blocking.
   *
   * @return whether the caller must now send the remaining replies
   */
  private boolean sendFrame() {
    List<Answer> batch = nextBatch();
    var written = new Callback.Completable();
    try {
      write(batch, written);
    } catch (RuntimeException e) {
      written.fail(e);
    }
    if (written.isDone()) {
      return sent(batch, !written.isCompletedExceptionally());
    }
    var _ =
        written
            .orTimeout(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .whenComplete((_, failure) -> {
              if (sent(batch, failure == null)) {
                Thread.startVirtualThread(this::send);
              }
            });
    return false;
  }

  private void write(List<Answer> batch, Callback written) {
    if (batch.getFirst() instanceof Large(Payload frame)) {
      FragmentWriter.send(new SessionWire(session), frame, account, written);
    } else {
      List<StreamReply> replies = batch.stream().map(answer -> ((Small) answer).reply()).toList();
      session.sendBinary(StreamCodec.encodeReplies(replies), written);
    }
  }

  /** Returns one large reply, or small replies that fill about a frame. */
  private List<Answer> nextBatch() {
    synchronized (lock) {
      if (waiting.element() instanceof Large) {
        return Lists.newArrayList(waiting.remove());
      }
      var batch = new ArrayList<Answer>();
      int bytes = 0;
      while (waiting.peek() instanceof Small next && bytes < StreamCodec.FRAME_TARGET_BYTES) {
        bytes += StreamCodec.bytesOf(next.reply());
        batch.add(waiting.remove());
      }
      return batch;
    }
  }

  private boolean sent(List<Answer> batch, boolean taken) {
    boolean more;
    synchronized (lock) {
      if (!taken) {
        broken = true;
        batch.addAll(waiting);
        waiting.clear();
      }
      sending = !waiting.isEmpty();
      more = sending;
    }
    batch.forEach(this::free);
    if (!taken) {
      session.disconnect(); // The client is gone or is not reading, and will have to retry.
    }
    return more;
  }
}
