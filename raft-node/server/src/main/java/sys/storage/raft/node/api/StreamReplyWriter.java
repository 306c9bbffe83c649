package sys.storage.raft.node.api;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.node.member.RaftNode;

/**
 * The sending side of a {@code /stream} WebSocket. Replies are sent as soon as they are ready, with
 * all pending replies in one frame. Any thread may add a reply. Adding a reply never blocks, even
 * if the client is slow.
 */
final class StreamReplyWriter {

  private static final long WRITE_TIMEOUT_SECONDS = 10;

  private final RaftNode node;
  private final Session session;

  private final Object lock = new Object();
  private final Queue<Answer> waiting = new ArrayDeque<>();

  /** Whether some thread has already taken on sending the pending replies. */
  private boolean sending;

  private boolean broken;

  private record Answer(StreamReply reply, Runnable left) {}

  StreamReplyWriter(RaftNode node, Session session) {
    this.node = node;
    this.session = session;
  }

  /**
   * Sends a reply with the next frame.
   *
   * @param left runs when the reply has been written or discarded
   */
  void add(StreamReply reply, Runnable left) {
    boolean lost;
    boolean begins;
    synchronized (lock) {
      lost = broken;
      begins = !lost && !sending;
      if (!lost) {
        waiting.add(new Answer(reply, left));
        sending = true;
      }
    }
    if (lost) {
      left.run();
    } else if (begins
        && !node.member().map(member -> member.afterAnswers(this::sendWrites)).orElse(false)) {
      // The caller is not the thread that answers writes, so send from a new thread. Other reads
      // can finish while that thread starts, and their replies then share the frame.
      Thread.startVirtualThread(this::send);
    }
  }

  /**
   * Sends one frame and leaves any further frames to a new thread. The calling thread answers the
   * writes of all streams, so one stream must not keep it busy.
   */
  private void sendWrites() {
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
      session.sendBinary(
          StreamCodec.encodeReplies(batch.stream().map(Answer::reply).toList()), written);
    } catch (RuntimeException e) {
      written.fail(e);
    }
    if (written.isDone()) {
      return sent(batch, !written.isCompletedExceptionally());
    }
    var unused =
        written
            .orTimeout(WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .whenComplete(
                (_, failure) -> {
                  if (sent(batch, failure == null)) {
                    Thread.startVirtualThread(this::send);
                  }
                });
    return false;
  }

  private List<Answer> nextBatch() {
    synchronized (lock) {
      var batch = new ArrayList<Answer>();
      int bytes = 0;
      while (!waiting.isEmpty() && bytes < StreamCodec.FRAME_TARGET_BYTES) {
        Answer next = waiting.remove();
        bytes += StreamCodec.bytesOf(next.reply());
        batch.add(next);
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
    batch.forEach(answer -> answer.left().run());
    if (!taken) {
      session.disconnect(); // The client is gone or is not reading, and will have to retry.
    }
    return more;
  }
}
