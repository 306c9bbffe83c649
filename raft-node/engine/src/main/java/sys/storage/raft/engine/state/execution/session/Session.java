package sys.storage.raft.engine.state.execution.session;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import sys.storage.raft.engine.resources.fairness.Holder;

/** One client's session: its latest replies, and the highest sequence whose reply was dropped. */
final class Session {

  /** The memory overhead of one stored reply, in addition to its bytes. */
  private static final int REPLY_OVERHEAD_BYTES = 60;

  /** The replies by sequence. */
  private NavigableMap<Long, byte[]> replies = Collections.emptyNavigableMap();

  /** Log time of the last command. */
  private long usedMillis;

  /** A command up to this sequence that has no stored reply may or may not have been executed. */
  private long forgotten;

  private int replyBytes;

  private final Holder holder;

  Session(Holder holder, long usedMillis) {
    this.holder = holder;
    this.usedMillis = usedMillis;
  }

  Holder holder() {
    return holder;
  }

  long usedMillis() {
    return usedMillis;
  }

  void use(long logTimeMillis) {
    usedMillis = logTimeMillis;
  }

  boolean hasReplies() {
    return !replies.isEmpty();
  }

  SessionTable.Lookup find(long sequence) {
    byte[] reply = replies.get(sequence);
    if (reply != null) {
      return new SessionTable.Lookup.Replay(reply);
    }
    return sequence <= forgotten
        ? new SessionTable.Lookup.Forgotten(forgotten + 1)
        : SessionTable.EXECUTE;
  }

  void keep(long sequence, byte[] reply) {
    if (replies.isEmpty()) {
      replies = new TreeMap<>();
    }
    replies.put(sequence, reply);
    replyBytes += reply.length + REPLY_OVERHEAD_BYTES;
    if (replies.size() > SessionTable.REPLIES_PER_SESSION) {
      long first = replies.firstKey();
      forgotten = Math.max(forgotten, first);
      replyBytes -= Objects.requireNonNull(replies.remove(first)).length + REPLY_OVERHEAD_BYTES;
    }
  }

  void dropReplies() {
    if (!replies.isEmpty()) {
      forgotten = Math.max(forgotten, replies.lastKey());
      replies = Collections.emptyNavigableMap();
      replyBytes = 0;
    }
  }

  /** Memory that the replies take. */
  int replyBytes() {
    return replyBytes;
  }

  void writeTo(DataOutput out) throws IOException {
    out.writeLong(usedMillis);
    out.writeLong(forgotten);
    out.writeInt(replies.size());
    for (Map.Entry<Long, byte[]> reply : replies.entrySet()) {
      out.writeLong(reply.getKey());
      out.writeInt(reply.getValue().length);
      out.write(reply.getValue());
    }
  }

  static Session readFrom(DataInput in, Holder holder) throws IOException {
    var session = new Session(holder, in.readLong());
    session.forgotten = in.readLong();
    int count = in.readInt();
    if (count < 0 || count > SessionTable.REPLIES_PER_SESSION) {
      throw new IOException(
          "a session has %d replies, the limit is %d"
              .formatted(count, SessionTable.REPLIES_PER_SESSION));
    }
    for (int left = count; left > 0; left--) {
      long sequence = in.readLong();
      int length = in.readInt();
      if (length < 0) {
        throw new IOException("a stored reply has the invalid length " + length);
      }
      byte[] reply = new byte[length];
      in.readFully(reply);
      session.keep(sequence, reply);
    }
    return session;
  }
}
