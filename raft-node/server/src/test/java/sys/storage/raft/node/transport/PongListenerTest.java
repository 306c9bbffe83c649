package sys.storage.raft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class PongListenerTest {

  private final PongListener pongs = new PongListener();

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
