package sys.storage.raft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class PongListenerTest {

  private final PongListener pongs = new PongListener();

  @Test
  void onlyTheAnswerToALaterPingProvesThatAWriteHasArrived() {
    long written = System.nanoTime() + 1_000;

    pongs.onWebSocketPong(PongListener.ping(written - 1));
    pongs.onWebSocketPong(ByteBuffer.allocate(0));
    assertThat(pongs.hasArrived(written)).isFalse();

    pongs.onWebSocketPong(PongListener.ping(written + 1));
    assertThat(pongs.hasArrived(written)).isTrue();
  }
}
