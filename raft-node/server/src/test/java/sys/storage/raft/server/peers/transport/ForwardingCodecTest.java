package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.store.ForwardedRequest;
import sys.storage.raft.engine.store.ForwardedResponse;

class ForwardingCodecTest {

  private static final byte[] COMMAND = {1, 2, 3};

  private static byte[] encode(ForwardedRequest ask) {
    return Bytes.concat(ForwardingCodec.head(ask), ask.payload());
  }

  private static byte[] encode(ForwardedResponse answer) {
    return Bytes.concat(ForwardingCodec.head(answer), answer.payload());
  }

  private static List<ForwardedResponse> readByteByByte(byte[] frame)
      throws MalformedFrameException {
    var reader = new ForwardedResponseReader();
    var answers = new ArrayList<ForwardedResponse>();
    for (int i = 0; i < frame.length; i++) {
      answers.addAll(reader.read(ByteBuffer.wrap(frame, i, 1), i + 1 == frame.length));
    }
    return answers;
  }

  @Test
  void aFrameHoldsManyAsks() throws MalformedFrameException {
    ByteBuffer frame = ByteBuffer.allocate(100);
    frame.put(encode(new ForwardedRequest(7, ForwardedRequest.Kind.EXECUTE, COMMAND)));
    frame.put(
        encode(new ForwardedRequest(8, ForwardedRequest.Kind.POSITION_BY_LEASE, new byte[0])));
    List<ForwardedRequest> asks = ForwardingCodec.asks(frame.flip());
    assertThat(asks).extracting(ForwardedRequest::id).containsExactly(7L, 8L);
    assertThat(asks)
        .extracting(ForwardedRequest::kind)
        .containsExactly(ForwardedRequest.Kind.EXECUTE, ForwardedRequest.Kind.POSITION_BY_LEASE);
    assertThat(asks.getFirst().payload()).isEqualTo(COMMAND);
  }

  @Test
  void anAnswerComesBackWhole() throws MalformedFrameException {
    byte[] frame = encode(ForwardedResponse.of(9, 2, new CommandResult.Executed(5, COMMAND)));
    ForwardedResponse answer = readByteByByte(frame).getFirst();
    assertThat(answer)
        .returns(9L, ForwardedResponse::id)
        .returns(ForwardedResponse.Status.EXECUTED, ForwardedResponse::status)
        .returns(5L, ForwardedResponse::index)
        .returns(2L, ForwardedResponse::term);
    assertThat(answer.payload()).isEqualTo(COMMAND);
  }

  @Test
  void anIncompleteFrameIsRefused() {
    byte[] ask = encode(new ForwardedRequest(7, ForwardedRequest.Kind.EXECUTE, COMMAND));
    byte[] answer = encode(ForwardedResponse.of(9, 2, new CommandResult.Executed(5, COMMAND)));
    for (int length = 1; length < ask.length; length++) {
      ByteBuffer cut = ByteBuffer.wrap(Arrays.copyOf(ask, length));
      assertThatThrownBy(() -> ForwardingCodec.asks(cut))
          .isInstanceOf(MalformedFrameException.class);
    }
    for (int length = 1; length < answer.length; length++) {
      ByteBuffer cut = ByteBuffer.wrap(Arrays.copyOf(answer, length));
      assertThatThrownBy(() -> new ForwardedResponseReader().read(cut, true))
          .isInstanceOf(MalformedFrameException.class);
    }
    ask[Long.BYTES] = 99; // the kind
    assertThatThrownBy(() -> ForwardingCodec.asks(ByteBuffer.wrap(ask)))
        .isInstanceOf(MalformedFrameException.class);
  }
}
