package sys.storage.raft.server.peers.transport;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.store.ForwardedResponse;

/**
 * Decodes the leader's responses from the fragments in which they arrive. A large reply is copied
 * only once, into an array of its final size. Not thread-safe.
 */
final class ForwardedResponseReader {

  /** Exceeds the reply to the largest command, whose level may not count all of its reads. */
  static final int MAX_REPLY_BYTES = 64 << 20;

  private final ByteBuffer head = ByteBuffer.allocate(ForwardingCodec.ANSWER_BYTES);

  /** The response whose payload is arriving. */
  private Optional<ForwardedResponse> incomplete = Optional.empty();

  private int received;

  /**
   * Returns the responses that a fragment completes.
   *
   * @param last whether the fragment ends a frame
   * @throws MalformedFrameException if the frame is not a sequence of complete responses
   */
  List<ForwardedResponse> read(ByteBuffer fragment, boolean last) throws MalformedFrameException {
    var complete = new ArrayList<ForwardedResponse>();
    while (fragment.hasRemaining()) {
      if (incomplete.isEmpty()) {
        readHead(fragment);
      }
      if (incomplete.isPresent() && readPayload(fragment, incomplete.get().payload())) {
        complete.add(incomplete.get());
        incomplete = Optional.empty();
      }
    }
    if (last && (incomplete.isPresent() || head.position() > 0)) {
      throw new MalformedFrameException("a frame ends in the middle of a field");
    }
    return complete;
  }

  private void readHead(ByteBuffer fragment) throws MalformedFrameException {
    int some = Math.min(head.remaining(), fragment.remaining());
    fragment.get(head.array(), head.position(), some);
    if (!head.position(head.position() + some).hasRemaining()) {
      incomplete = Optional.of(ForwardingCodec.emptyAnswer(head.flip(), MAX_REPLY_BYTES));
      received = 0;
      head.clear();
    }
  }

  private boolean readPayload(ByteBuffer fragment, byte[] payload) {
    int some = Math.min(payload.length - received, fragment.remaining());
    fragment.get(payload, received, some);
    received += some;
    return received == payload.length;
  }
}
