package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;

class JsonRequestStreamTest {

  private final MemoryAccount account = TestAccounts.withHeap(256 << 10);
  private final JsonRequestStream stream =
      new JsonRequestStream(account, LeaseKeepAliveRequest.getDefaultInstance());

  @AfterEach
  void closingFreesAllMemory() {
    stream.close();
    assertThat(TestAccounts.usedBytes(account)).isZero();
  }

  private List<Message> available() {
    return Stream.generate(stream::next).takeWhile(Optional::isPresent).map(Optional::get).toList();
  }

  @Test
  void requestsArriveWholeHoweverTheBodyIsSplit() {
    var random = new Random(1);
    List<String> tricky = List.of("{", "}", "\\\"", "\\\\", " ", "é");
    var sent = new ArrayList<Message>();
    var text = new StringBuilder();
    for (int id = 0; id < 1_000; id++) {
      sent.add(LeaseKeepAliveRequest.newBuilder().setID(id).build());
      text.append("{\"unknown\": {\"text\":\"");
      random
          .ints(random.nextInt(300), 0, tricky.size())
          .mapToObj(tricky::get)
          .forEach(text::append);
      text.append("\"},\n\"ID\":").append(id).append('}').repeat("\r\n", random.nextInt(3));
    }
    byte[] body = text.toString().getBytes(UTF_8);
    var received = new ArrayList<Message>();
    for (int at = 0; at < body.length; ) {
      int length = Math.min(body.length - at, random.nextInt(1 << random.nextInt(16)));
      stream.add(ByteBuffer.wrap(body, at, length), at + length == body.length);
      at += length;
      received.addAll(random.nextBoolean() ? available() : stream.next().stream().toList());
    }
    received.addAll(available());

    assertThat(received).isEqualTo(sent);
    assertThat(stream.hasEnded()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"}", "x", "7", "[{}]", "\"{}\"", "{}{\"ID\":", "{\"ID\":]}", "\0"})
  void aMalformedBodyIsRefused(String body) {
    stream.add(UTF_8.encode(body), true);
    assertThatThrownBy(this::available).hasMessageStartingWith("INVALID_ARGUMENT");
  }

  @Test
  void anEndlessRequestIsRefused() {
    stream.add(UTF_8.encode("{".repeat(WebSocketCall.MAX_MESSAGE_BYTES + 1)), false);
    assertThatThrownBy(this::available).hasMessageContaining("larger than max");
  }

  @Test
  void onlyUnreadBytesCountTowardsTheLimitOfABody() {
    byte[] blanks = " ".repeat(Gateway.MAX_BODY_BYTES).getBytes(UTF_8);
    stream.add(ByteBuffer.wrap(blanks), false);
    assertThat(available()).isEmpty();
    stream.add(ByteBuffer.wrap(blanks), false);
    assertThatThrownBy(() -> stream.add(UTF_8.encode("{}"), false))
        .hasMessageContaining("larger than max");
  }
}
