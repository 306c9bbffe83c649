package sys.storage.raft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.UUID;
import org.eclipse.jetty.websocket.api.Callback;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.memory.TestAccounts;
import sys.storage.raft.node.store.ForwardedResponse;

class PongListenerTest {

  private final PongListener pongs = new PongListener();

  @Test
  void aResponseOfTheLeaderCountsAsAPong() {
    var connection =
        new ForwardingConnection(
            new MemberId("leader", new UUID(0, 1)), TestAccounts.withHeap(64 << 20));
    assertThat(connection.pinged(1_000)).isZero();
    assertThat(connection.pinged(2_000)).isEqualTo(1_000);

    byte[] response = ForwardingCodec.head(ForwardedResponse.ofActivity(1, false));
    connection.onWebSocketPartialBinary(ByteBuffer.wrap(response), true, Callback.NOOP);

    assertThat(connection.pinged(3_000)).isZero();
  }

  @Test
  void restBeforeAPingIsNoSilence() {
    assertThat(pongs.pinged(1_000)).isZero();
    pongs.onWebSocketPong(ByteBuffer.allocate(0));
    assertThat(pongs.pinged(90_000)).isZero();
    assertThat(pongs.pinged(90_500)).as("its answer is late").isEqualTo(500);
  }

  @Test
  void silenceCountsFromTheFirstPingWithoutAnswer() {
    pongs.pinged(1_000);
    pongs.pinged(1_500);
    assertThat(pongs.pinged(4_500)).isEqualTo(3_500);
  }
}
