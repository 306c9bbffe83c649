package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.RequestHolders;
import sys.storage.raft.server.http.jetty.FastPathHandler;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.server.testing.Http;

class EventLoopWaitCheckTest {

  private final StateLock lock = new StateLock();

  @ParameterizedTest
  @FieldSource("sys.storage.raft.engine.state.EventLoopWaitCheck#LOOPS")
  void eachListedMethodExists(String name) throws Exception {
    int dot = name.lastIndexOf('.');
    assertThat(Class.forName(name.substring(0, dot)).getDeclaredMethods())
        .extracting(Method::getName)
        .contains(name.substring(dot + 1));
  }

  @Test
  void aWaitOnANettyLoopIsReported() {
    var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      swallowing(lock::lockRead, loop);
      assertReported();
      swallowing(lock::lockWrite, loop);
      assertReported();
    } finally {
      var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
  }

  @Test
  void aWaitOnAJettySelectorIsReported() throws Exception {
    var handler =
        new FastPathHandler() {
          @Override
          protected boolean take(Request request, Response response, Callback callback) {
            swallowing(lock::lockRead, Runnable::run);
            return false;
          }
        };
    try (var port =
        HttpPort.open(
            "test",
            Entrance.LOOPBACK,
            0,
            new HttpPort.PortMemory(
                TestAccounts.ordinary(), Share.CONNECTIONS, Share.REQUESTS, RequestHolders.NONE),
            ClientQuota.shared(5),
            Optional.empty(),
            Optional.of(handler),
            _ -> {})) {
      swallowing(lock::lockRead, handler.answers());
      assertReported();

      Http.get(URI.create("http://127.0.0.1:" + port.port()));
      assertReported();
    }
  }

  private static void swallowing(Runnable work, Executor thread) {
    CompletableFuture.runAsync(work, thread).handle((_, _) -> true).join();
  }

  private static void assertReported() {
    assertThatThrownBy(EventLoopWaitCheck::requireNoViolation)
        .hasMessageContaining("asked to wait");
  }
}
