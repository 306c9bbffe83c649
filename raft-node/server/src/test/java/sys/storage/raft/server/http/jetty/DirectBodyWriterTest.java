package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.javalin.http.Handler;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.testing.Values;

class DirectBodyWriterTest {

  private static byte[] get(Handler route) throws Exception {
    try (HttpPort port =
        HttpPort.open(
            "test",
            Entrance.LOOPBACK,
            0,
            TestAccounts.ordinary(),
            8,
            Optional.empty(),
            config -> config.routes.get("/", route))) {
      var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + "/"));
      return TestNode.HTTP.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()).body();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_536, 65_537, 200_000, 200_001})
  void theBodyEndsWithItsSourceOrAtTheLimit(int bytes) throws Exception {
    byte[] source = Values.random(new Random(1), bytes);

    byte[] body =
        get(ctx ->
            DirectBodyWriter.write(
                ctx,
                200_000,
                (target, at) -> target.put(source, at, Math.min(target.remaining(), bytes - at))));

    assertThat(body).isEqualTo(Arrays.copyOf(source, Math.min(bytes, 200_000)));
  }

  @Test
  void aFailureInTheMiddleDoesNotLookLikeACompleteBody() {
    ObjIntConsumer<ByteBuffer> failing =
        (target, at) -> {
          if (at > 0) {
            throw ProblemException.notFound("the file is gone");
          }
          target.position(target.limit());
        };

    assertThatThrownBy(() -> get(ctx -> DirectBodyWriter.write(ctx, 200_000, failing)))
        .isInstanceOf(IOException.class);
  }
}
