package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.server.peers.transport.FrameCompression.compress;
import static sys.storage.raft.server.peers.transport.FrameCompression.decompress;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sys.storage.raft.server.testing.Values;

class FrameCompressionTest {

  private static final int BLOCK = 64 << 10;

  private final Random random = new Random(1);

  private static ByteBuffer frame(byte[]... parts) {
    return ByteBuffer.wrap(Bytes.concat(parts)).put(0, FrameWriter.VERSION);
  }

  /** Deflate would save a quarter of this text, at its lowest speed. */
  private byte[] randomText(int bytes) {
    return Base64.getEncoder().encode(Values.random(random, bytes / 4 * 3));
  }

  @Test
  void anyMixtureOfValuesComesBackWholeAndNeverGrows() throws Exception {
    for (int round = 0; round < 60; round++) {
      var parts = new byte[1 + random.nextInt(6)][];
      for (int i = 0; i < parts.length; i++) {
        int bytes = 1 + random.nextInt(2 * BLOCK);
        parts[i] =
            switch (random.nextInt(3)) {
              case 0 -> Values.json(random, bytes);
              case 1 -> Values.random(random, bytes);
              default -> new byte[bytes];
            };
      }
      ByteBuffer sent = compress(frame(parts));

      assertThat(sent.remaining()).isLessThanOrEqualTo(frame(parts).remaining());
      assertThat(decompress(sent)).isEqualTo(frame(parts));
    }
  }

  @Test
  void smallFramesAndRandomValuesAreSentAsTheyAre() throws Exception {
    for (byte[] value :
        List.of(new byte[BLOCK], Values.random(random, 4 * BLOCK), randomText(4 * BLOCK))) {
      ByteBuffer frame = frame(value);
      assertThat(compress(frame)).isSameAs(frame);
    }
  }

  @Test
  void eachBlockIsJudgedByItself() throws Exception {
    ByteBuffer frame =
        frame(randomText(BLOCK), new byte[BLOCK], randomText(BLOCK), new byte[BLOCK]);

    assertThat(compress(frame).remaining()).isBetween(2 * BLOCK, 2 * BLOCK + 2_000);
  }

  @Test
  void theLimitOfAFrameAppliesAfterDecompression() throws Exception {
    int limit = PeerListener.MAX_FRAME_BYTES;
    assertThat(decompress(compress(frame(new byte[limit]))).remaining()).isEqualTo(limit);
    assertThatThrownBy(() -> decompress(compress(frame(new byte[limit + 1]))))
        .hasMessage("the decompressed length 16777217 is outside 0..16777216");
  }

  @Test
  void aFalseLengthIsRefused() throws Exception {
    ByteBuffer sent = compress(frame(new byte[2 * BLOCK]));
    for (int length : List.of(-1, 0, 2 * BLOCK - 1, 2 * BLOCK + 1, Integer.MAX_VALUE)) {
      assertThatThrownBy(() -> decompress(sent.putInt(1, length)))
          .isInstanceOf(MalformedFrameException.class);
    }
  }

  @Test
  void aDamagedOrTruncatedFrameIsRefused() throws Exception {
    ByteBuffer sent = compress(frame(Values.json(random, 2 * BLOCK)));
    for (int round = 0; round < 100; round++) {
      int at = random.nextInt(15, sent.limit());
      ByteBuffer damaged =
          ByteBuffer.allocate(sent.limit())
              .put(sent.duplicate())
              .flip()
              .put(at, (byte) ~sent.get(at));
      for (ByteBuffer wrong : List.of(damaged, sent.slice(0, at))) {
        assertThatThrownBy(() -> decompress(wrong)).isInstanceOf(MalformedFrameException.class);
      }
    }
  }
}
