package sys.storage.raft.engine.state.keyspace.offheap;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ByteRingTest {

  /** The apply thread reads the newest changes without the lock, to find the watches to wake. */
  @Test
  void theNewestBytesStayReadableWhileAnotherThreadDropsOlderOnes() {
    byte[] filler = new byte[256 << 10];
    try (var ring = new ByteRing()) {
      for (long round = 1; round <= 10; round++) {
        for (int i = 0; i < 10 * round; i++) {
          ring.append(filler, filler.length);
        }
        long newest = ring.end();
        ring.append(Longs.toByteArray(round), Long.BYTES);
        var dropped =
            CompletableFuture.runAsync(() -> {
              for (long position = ring.start(); position < newest; position += filler.length) {
                ring.dropBefore(position);
              }
            });
        long read = round;
        while (read == round && !dropped.isDone()) {
          read = ring.number(newest, Long.BYTES);
        }
        dropped.join();
        assertThat(read).isEqualTo(round);
      }
    }
  }
}
