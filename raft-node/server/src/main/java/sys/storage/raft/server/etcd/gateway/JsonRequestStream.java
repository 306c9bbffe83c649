package sys.storage.raft.server.etcd.gateway;

import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.Spool;
import sys.storage.raft.server.etcd.rpc.RequestWeight;
import sys.storage.raft.server.etcd.rpc.TooManyRequests;

/**
 * Splits a body that is still arriving into requests. The class only finds where each JSON object
 * ends, so that an incomplete request can wait in a spool. Not thread-safe.
 */
final class JsonRequestStream implements JsonRequests, AutoCloseable {

  private static final int PIECE_BYTES = 256;

  private final MemoryAccount account;
  private final Message type;

  // Bytes move from the first of these three buffers to the last.
  private final Spool unread;
  private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES).flip();
  private Spool request;

  /** The bytes that have arrived since {@link #unread} was last empty. */
  private long backlogBytes;

  private int depth;
  private boolean inString;
  private boolean escaped;
  private boolean bodyEnded;

  /**
   * @param type an empty message of the requests' type
   */
  JsonRequestStream(MemoryAccount account, Message type) {
    this.account = account;
    this.type = type;
    this.unread = account.newSpool();
    this.request = account.newSpool();
  }

  /**
   * Adds a part of the body.
   *
   * @throws StatusRuntimeException if there is no room
   */
  void add(ByteBuffer part, boolean last) {
    bodyEnded = last;
    backlogBytes += part.remaining();
    requireAtMost(backlogBytes, Gateway.MAX_BODY_BYTES);
    try {
      unread.append(part);
    } catch (IOException noRoom) {
      throw TooManyRequests.because(account.refusal(noRoom)).asRuntimeException();
    }
  }

  private static void requireAtMost(long bytes, int limit) {
    if (bytes > limit) {
      throw RequestWeight.tooLarge(bytes, limit).asRuntimeException();
    }
  }

  @Override
  public Optional<Message> next() {
    try {
      while (piece.hasRemaining() || readPiece()) {
        if (extendRequest()) {
          return parse();
        }
      }
    } catch (IOException noRoom) {
      throw account.refusal(noRoom);
    }
    // The parser reports a request that the end of the body has cut off.
    return bodyEnded && request.remaining() > 0 ? parse() : Optional.empty();
  }

  private boolean readPiece() throws IOException {
    if (unread.remaining() == 0) {
      return false;
    }
    unread.read(piece.clear());
    piece.flip();
    if (unread.remaining() == 0) {
      unread.clear();
      backlogBytes = 0;
    }
    return true;
  }

  /** Moves bytes from the piece to the request, and returns whether the request is complete. */
  private boolean extendRequest() throws IOException {
    int start = piece.position();
    boolean complete = false;
    while (piece.hasRemaining() && !complete) {
      byte next = piece.get();
      if (depth == 0 && " \t\r\n".indexOf(next) >= 0) {
        start++;
      } else {
        track(next);
        complete = depth <= 0;
      }
    }
    request.append(piece.slice(start, piece.position() - start));
    requireAtMost(request.remaining(), WebSocketCall.MAX_MESSAGE_BYTES);
    return complete;
  }

  private void track(byte next) {
    if (escaped) {
      escaped = false;
    } else if (next == '"') {
      inString = !inString;
    } else if (inString) {
      escaped = next == '\\';
    } else if (next == '{') {
      depth++;
    } else if (next == '}') {
      depth--;
    }
  }

  private Optional<Message> parse() {
    try (Spool whole = request;
        Payload text = whole.toPayload()) {
      request = account.newSpool();
      return JsonReader.read(type, text.input(), 1).stream().findFirst();
    }
  }

  @Override
  public boolean hasEnded() {
    return bodyEnded && unread.remaining() + piece.remaining() + request.remaining() == 0;
  }

  @Override
  public void close() {
    unread.close();
    request.close();
  }
}
