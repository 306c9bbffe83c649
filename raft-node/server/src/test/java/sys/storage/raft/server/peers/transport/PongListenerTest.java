package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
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

  @Test
  void aPeerGetsAsLongToAnswerAsTheBytesHaveTravelled() {
    long hour = Duration.ofHours(1).toNanos();
    long now = System.nanoTime();
    Delivery arrived = pongs.follow(now - 2 * hour);
    Delivery onItsWay = pongs.follow(now);

    pongs.onWebSocketPong(PongListener.ping(now - hour));

    assertThat(arrived.isOverdue(now + hour)).isFalse();
    assertThat(arrived.isOverdue(now + 3 * hour)).isTrue();
    assertThat(onItsWay.isOverdue(now + 3 * hour)).isFalse();
  }
}
