package sys.storage.raft.server.peers.transport;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import sys.storage.raft.engine.store.ForwardedRequest;
import sys.storage.raft.engine.store.ForwardedResponse;

/**
 * Encodes the frames of the forwarding connection, in big-endian order. A {@link ForwardedRequest}
 * is its id (8 bytes), kind (1), payload length (4) and payload. A {@link ForwardedResponse} is its
 * id (8), status (1), index (8), term (8), payload length (4) and payload. A frame holds any number
 * of them.
 */
final class ForwardingCodec {

  private static final int ASK_BYTES = Long.BYTES + 1 + Integer.BYTES;
  static final int ANSWER_BYTES = 3 * Long.BYTES + 1 + Integer.BYTES;
  private static final ForwardedRequest.Kind[] KINDS = ForwardedRequest.Kind.values();
  private static final ForwardedResponse.Status[] STATUSES = ForwardedResponse.Status.values();

  private ForwardingCodec() {}

  /** Encodes what precedes the payload of a request. */
  static byte[] head(ForwardedRequest ask) {
    return ByteBuffer.allocate(ASK_BYTES)
        .putLong(ask.id())
        .put(ask.kind().code())
        .putInt(ask.payload().length)
        .array();
  }

  /** Encodes what precedes the payload of a response. */
  static byte[] head(ForwardedResponse answer) {
    return ByteBuffer.allocate(ANSWER_BYTES)
        .putLong(answer.id())
        .put(answer.status().code())
        .putLong(answer.index())
        .putLong(answer.term())
        .putInt(answer.payload().length)
        .array();
  }

  /**
   * @throws MalformedFrameException if the frame is not a sequence of complete requests
   */
  static List<ForwardedRequest> asks(ByteBuffer frame) throws MalformedFrameException {
    var asks = new ArrayList<ForwardedRequest>();
    try {
      while (frame.hasRemaining()) {
        asks.add(
            new ForwardedRequest(
                frame.getLong(),
                of(KINDS, ForwardedRequest.Kind::code, frame.get()),
                bytes(frame)));
      }
    } catch (BufferUnderflowException e) {
      throw new MalformedFrameException("a frame ends in the middle of a field", e);
    }
    return asks;
  }

  /** Decodes the head of a response. The caller fills the payload. */
  static ForwardedResponse emptyAnswer(ByteBuffer head, int maxPayloadBytes)
      throws MalformedFrameException {
    long id = head.getLong();
    ForwardedResponse.Status status = of(STATUSES, ForwardedResponse.Status::code, head.get());
    long index = head.getLong();
    long term = head.getLong();
    int length = head.getInt();
    if (length < 0 || length > maxPayloadBytes) {
      throw new MalformedFrameException(
          "a length of %d is outside 0..%d".formatted(length, maxPayloadBytes));
    }
    return new ForwardedResponse(id, status, index, term, new byte[length]);
  }

  private static <T> T of(T[] all, ToIntFunction<T> codeOf, byte code)
      throws MalformedFrameException {
    for (T one : all) {
      if (codeOf.applyAsInt(one) == code) {
        return one;
      }
    }
    throw new MalformedFrameException("number %d is unknown".formatted(code));
  }

  private static byte[] bytes(ByteBuffer in) throws MalformedFrameException {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new MalformedFrameException(
          "a field of %d bytes does not fit in the remaining %d".formatted(length, in.remaining()));
    }
    var data = new byte[length];
    in.get(data);
    return data;
  }
}
