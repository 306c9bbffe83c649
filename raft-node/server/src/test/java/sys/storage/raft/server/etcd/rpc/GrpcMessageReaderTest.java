package sys.storage.raft.server.etcd.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.TestAccounts;

class GrpcMessageReaderTest {

  /** The buffers are so small that many messages go through a file. */
  private final MemoryAccount account = TestAccounts.withHeap(256 << 10);

  private final GrpcMessageReader reader = new GrpcMessageReader(account, Optional.of("gzip"));

  private static byte[] framed(byte[] message, boolean compress) throws IOException {
    var body = new ByteArrayOutputStream();
    try (var out = compress ? new GZIPOutputStream(body) : body) {
      out.write(message);
    }
    return ByteBuffer.allocate(GrpcMessageReader.PREFIX_BYTES + body.size())
        .put((byte) (compress ? 1 : 0))
        .putInt(body.size())
        .put(body.toByteArray())
        .array();
  }

  private void takeAll(List<byte[]> into) throws IOException {
    for (Optional<Payload> next = reader.next(); next.isPresent(); next = reader.next()) {
      try (Payload message = next.get()) {
        into.add(message.input().readAllBytes());
      }
    }
  }

  @Test
  void messagesArriveWholeHoweverTheyAreSplitIntoFrames() throws IOException {
    var random = new Random(1);
    var sent = new ArrayList<byte[]>();
    var stream = new ByteArrayOutputStream();
    for (int i = 0; i < 500; i++) {
      sent.add(new byte[random.nextInt(1 << random.nextInt(17))]);
      random.nextBytes(sent.getLast());
      stream.write(framed(sent.getLast(), random.nextInt(10) == 0));
    }
    byte[] bytes = stream.toByteArray();
    var received = new ArrayList<byte[]>();
    for (int at = 0; at < bytes.length; ) {
      int length = Math.min(bytes.length - at, random.nextInt(1 << random.nextInt(15)));
      reader.add(Unpooled.wrappedBuffer(bytes, at, length));
      at += length;
      if (random.nextBoolean()) {
        takeAll(received);
      }
    }
    takeAll(received);

    assertThat(received).containsExactlyElementsOf(sent);
    assertThat(reader.isEmpty()).isTrue();
    reader.close();
    assertThat(TestAccounts.usedBytes(account)).isZero();
  }

  @Test
  void anOversizedMessageIsRefusedAtItsPrefix() throws IOException {
    reader.add(Unpooled.wrappedBuffer(new byte[] {0, -1, -1, -1, -1}));
    assertThatThrownBy(reader::next).hasMessageContaining("(4294967295 vs. 2097152)");
  }

  @Test
  void aSmallMessageThatInflatesBeyondTheLimitIsRefused() throws IOException {
    reader.add(Unpooled.wrappedBuffer(framed(new byte[20 << 20], true)));
    assertThatThrownBy(reader::next).hasMessageContaining("larger than max");
  }
}
