package sys.storage.raft.client.stream;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.client.Consistency;

/**
 * Encodes and decodes the frames of a stream. A frame is a version byte (value 1), followed by
 * requests or replies up to the end of the frame. Numbers are big-endian. The sizes in parentheses
 * below are in bytes.
 *
 * <p>A request consists of:
 *
 * <ul>
 *   <li>the operation (1): 1 for put, 2 for get, 3 for delete, 4 for read;
 *   <li>the ID (8);
 *   <li>for a put or delete, the client ID (16) and the sequence number (8);
 *   <li>for a get or read, the consistency (1): 0 for linearizable, 1 for lease, 2 for local;
 *   <li>the key length (2) and the key;
 *   <li>for a put, the value length (4) and the value.
 * </ul>
 *
 * <p>A reply consists of the ID (8), the status (1, see {@link StreamReply.Status}), the revision
 * (8), the index (8), the payload length (4) and the payload.
 */
public final class StreamCodec {

  /** The subprotocol of a stream on which a follower refuses what only the leader can do. */
  public static final String REDIRECTING = "raft-kv.2";

  /**
   * Like {@link #REDIRECTING}, but a follower forwards operations to the leader. The follower still
   * refuses them while it has no connection to a leader.
   */
  public static final String FORWARDING = "raft-kv.2-forwarding";

  /**
   * The close code of a member that stops in order. The member has executed none of the requests
   * that have no reply, so the client can send them to another member.
   */
  public static final int SENT_AWAY = 4503;

  /** The maximum frame size that either side accepts. */
  public static final int MAX_FRAME_BYTES = 4 << 20;

  /** A frame is sent once it reaches this size. One more value of maximum length still fits. */
  public static final int FRAME_TARGET_BYTES = 1 << 20;

  /** The largest value of the key length field. A member's own limit is lower. */
  private static final int MAX_KEY_BYTES = 0xFFFF;

  private static final byte VERSION = 1;
  private static final byte PUT = 1;
  private static final byte GET = 2;
  private static final byte DELETE = 3;
  private static final byte READ = 4;
  private static final int REPLY_HEAD_BYTES = 29;
  private static final int REQUEST_HEAD_BYTES = 39;

  private StreamCodec() {}

  /**
   * Returns an upper bound on the number of bytes that a request occupies in a frame.
   *
   * @throws IllegalArgumentException if the key is too long to be encoded
   */
  public static int bytesOf(StreamRequest request) {
    int key = request.key().length;
    if (key > MAX_KEY_BYTES) {
      throw new IllegalArgumentException(
          "the key has %d bytes, the limit is %d".formatted(key, MAX_KEY_BYTES));
    }
    return REQUEST_HEAD_BYTES
        + key
        + (request instanceof StreamRequest.Put put ? put.value().length : 0);
  }

  /** Returns the number of bytes that a reply occupies in a frame. */
  public static int bytesOf(StreamReply reply) {
    return REPLY_HEAD_BYTES + reply.payload().length;
  }

  /**
   * Encodes requests as one frame.
   *
   * @throws IllegalArgumentException if a key is too long to be encoded
   */
  public static ByteBuffer encodeRequests(List<StreamRequest> requests) {
    int size = 1;
    for (StreamRequest request : requests) {
      size += bytesOf(request);
    }
    ByteBuffer out = ByteBuffer.allocate(size).put(VERSION);
    for (StreamRequest request : requests) {
      switch (request) {
        case StreamRequest.Put(long id, UUID clientId, long sequence, byte[] key, byte[] value) -> {
          session(out.put(PUT).putLong(id), clientId, sequence);
          out.putShort((short) key.length).put(key);
          out.putInt(value.length).put(value);
        }
        case StreamRequest.Get(long id, Consistency consistency, byte[] key) ->
            read(out.put(GET), id, consistency, key);
        case StreamRequest.Read(long id, Consistency consistency, byte[] key) ->
            read(out.put(READ), id, consistency, key);
        case StreamRequest.Delete(long id, UUID clientId, long sequence, byte[] key) -> {
          session(out.put(DELETE).putLong(id), clientId, sequence);
          out.putShort((short) key.length).put(key);
        }
      }
    }
    return out.flip();
  }

  /**
   * Decodes a frame of requests.
   *
   * @throws IllegalArgumentException if the bytes are not exactly one frame of requests
   */
  public static List<StreamRequest> decodeRequests(ByteBuffer frame) {
    ByteBuffer in = frame.slice();
    try {
      checkVersion(in);
      var requests = new ArrayList<StreamRequest>();
      while (in.hasRemaining()) {
        byte operation = in.get();
        long id = in.getLong();
        requests.add(
            switch (operation) {
              case PUT ->
                  new StreamRequest.Put(
                      id, uuid(in), in.getLong(), key(in), bytes(in, in.getInt()));
              case GET -> new StreamRequest.Get(id, consistency(in.get()), key(in));
              case DELETE -> new StreamRequest.Delete(id, uuid(in), in.getLong(), key(in));
              case READ -> new StreamRequest.Read(id, consistency(in.get()), key(in));
              default ->
                  throw new IllegalArgumentException(
                      "operation %d is not 1 (put), 2 (get), 3 (delete) or 4 (read)"
                          .formatted(operation));
            });
      }
      return requests;
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the frame ends in the middle of a field", e);
    }
  }

  public static ByteBuffer encodeReplies(List<StreamReply> replies) {
    int size = 1;
    for (StreamReply reply : replies) {
      size += bytesOf(reply);
    }
    ByteBuffer out = ByteBuffer.allocate(size).put(VERSION);
    for (StreamReply reply : replies) {
      out.putLong(reply.id())
          .put(reply.status().code())
          .putLong(reply.revision())
          .putLong(reply.index())
          .putInt(reply.payload().length)
          .put(reply.payload());
    }
    return out.flip();
  }

  /**
   * Decodes a frame of replies.
   *
   * @throws IllegalArgumentException if the bytes are not exactly one frame of replies
   */
  public static List<StreamReply> decodeReplies(ByteBuffer frame) {
    ByteBuffer in = frame.slice();
    try {
      checkVersion(in);
      var replies = new ArrayList<StreamReply>();
      while (in.hasRemaining()) {
        replies.add(
            new StreamReply(
                in.getLong(),
                StreamReply.Status.of(in.get()),
                in.getLong(),
                in.getLong(),
                bytes(in, in.getInt())));
      }
      return replies;
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the frame ends in the middle of a field", e);
    }
  }

  private static void checkVersion(ByteBuffer in) {
    byte version = in.get();
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "the frame version is %d, but only version %d is supported".formatted(version, VERSION));
    }
  }

  private static void read(ByteBuffer out, long id, Consistency consistency, byte[] key) {
    out.putLong(id).put(code(consistency)).putShort((short) key.length).put(key);
  }

  private static void session(ByteBuffer out, UUID clientId, long sequence) {
    out.putLong(clientId.getMostSignificantBits()).putLong(clientId.getLeastSignificantBits());
    out.putLong(sequence);
  }

  private static UUID uuid(ByteBuffer in) {
    return new UUID(in.getLong(), in.getLong());
  }

  private static byte[] key(ByteBuffer in) {
    return bytes(in, Short.toUnsignedInt(in.getShort()));
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) {
      throw new IllegalArgumentException(
          "a field declares %d bytes, but the frame has only %d left"
              .formatted(length, in.remaining()));
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static byte code(Consistency consistency) {
    return switch (consistency) {
      case LINEARIZABLE -> 0;
      case LEASE -> 1;
      case LOCAL -> 2;
    };
  }

  private static Consistency consistency(byte code) {
    return switch (code) {
      case 0 -> Consistency.LINEARIZABLE;
      case 1 -> Consistency.LEASE;
      case 2 -> Consistency.LOCAL;
      default ->
          throw new IllegalArgumentException("consistency %d is outside 0..2".formatted(code));
    };
  }
}
