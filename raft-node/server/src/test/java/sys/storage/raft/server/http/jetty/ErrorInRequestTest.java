package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;

/** A server answers 500 and goes on after everything; what is an {@link Error} must be heard of. */
class ErrorInRequestTest {

  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private final CompletableFuture<Throwable> heard = new CompletableFuture<>();

  @BeforeEach
  void listen() {
    Thread.setDefaultUncaughtExceptionHandler((_, cause) -> heard.complete(cause));
  }

  @AfterEach
  void restore() {
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private void request(Supplier<RuntimeException> handler) throws Exception {
    try (HttpPort port =
            HttpPort.open(
                "test",
                Entrance.LOOPBACK,
                0,
                TestAccounts.ordinary(),
                8,
                Optional.empty(),
                config ->
                    config.routes.get(
                        "/",
                        _ -> {
                          throw handler.get();
                        }));
        var client = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port())).build();
      assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(500);
    }
  }

  @Test
  void anErrorInAHandlerIsReported() throws Exception {
    var error = new NoClassDefFoundError("gone");
    request(() -> {
      throw error;
    });
    assertThat(heard.get()).isSameAs(error);
  }

  @Test
  void anErrorThatAFutureCaughtIsReported() throws Exception {
    var error = new NoClassDefFoundError("gone");
    request(() -> new CompletionException(new IllegalStateException(error)));
    assertThat(heard.get()).isSameAs(error);
  }

  @Test
  void aBugThatConcernsOneRequestIsNot() throws Exception {
    request(() -> new IllegalStateException("a bug"));
    assertThat(heard).isNotDone();
  }
}
