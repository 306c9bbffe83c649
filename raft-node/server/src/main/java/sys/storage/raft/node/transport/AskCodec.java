package sys.storage.raft.node.transport;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Frames of the connection by which a member asks its leader, big endian. An {@link Ask} is its id
 * (8), its kind (1), the length of its payload (4) and the payload. An {@link Answer} is its id
 * (8), its status (1), index (8) and term (8), the length of its payload (4) and the payload. A
 * frame holds any number of them.
 */
final class AskCodec {

  private static final int ASK_BYTES = Long.BYTES + 1 + Integer.BYTES;
  private static final int ANSWER_BYTES = 3 * Long.BYTES + 1 + Integer.BYTES;
  private static final Ask.Kind[] KINDS = Ask.Kind.values();
  private static final Answer.Status[] STATUSES = Answer.Status.values();

  private AskCodec() {}

  /** What stands as a number on the wire. */
  interface Coded {
    byte code();
  }

  static byte[] encode(Ask ask) {
    return ByteBuffer.allocate(ASK_BYTES + ask.payload().length)
        .putLong(ask.id())
        .put(ask.kind().code())
        .putInt(ask.payload().length)
        .put(ask.payload())
        .array();
  }

  static byte[] encode(Answer answer) {
    return ByteBuffer.allocate(ANSWER_BYTES + answer.payload().length)
        .putLong(answer.id())
        .put(answer.status().code())
        .putLong(answer.index())
        .putLong(answer.term())
        .putInt(answer.payload().length)
        .put(answer.payload())
        .array();
  }

  /**
   * @throws MalformedFrameException when the bytes are not whole asks
   */
  static List<Ask> asks(ByteBuffer frame) throws MalformedFrameException {
    var asks = new ArrayList<Ask>();
    try {
      while (frame.hasRemaining()) {
        asks.add(new Ask(frame.getLong(), of(KINDS, frame.get()), bytes(frame)));
      }
    } catch (BufferUnderflowException e) {
      throw new MalformedFrameException("a frame ends in the middle of a field", e);
    }
    return asks;
  }

  /**
   * @throws MalformedFrameException when the bytes are not whole answers
   */
  static List<Answer> answers(ByteBuffer frame) throws MalformedFrameException {
    var answers = new ArrayList<Answer>();
    try {
      while (frame.hasRemaining()) {
        answers.add(
            new Answer(
                frame.getLong(),
                of(STATUSES, frame.get()),
                frame.getLong(),
                frame.getLong(),
                bytes(frame)));
      }
    } catch (BufferUnderflowException e) {
      throw new MalformedFrameException("a frame ends in the middle of a field", e);
    }
    return answers;
  }

  private static <T extends Coded> T of(T[] all, byte code) throws MalformedFrameException {
    for (T one : all) {
      if (one.code() == code) {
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
