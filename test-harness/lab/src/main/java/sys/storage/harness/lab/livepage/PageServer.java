package sys.storage.harness.lab.livepage;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a page on 127.0.0.1 to anyone who knows its secret address. */
public final class PageServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);

  private static final int MOST_BYTES = 100_000;
  private static final int CHUNK_BYTES = 16 << 10;

  private final HttpServer http;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Gate gate;
  private final Show show;

  /**
   * Starts listening.
   *
   * @param port 0 for any free port
   * @param show closed with this server
   * @throws IOException if the port is in use
   */
  public PageServer(int port, Show show) throws IOException {
    this.show = show;
    http = listen(port);
    gate = Gate.onPort(http.getAddress().getPort());
    http.setExecutor(threads);
    http.createContext("/", this::handle);
    http.start();
  }

  private static HttpServer listen(int port) throws IOException {
    try {
      return HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
    } catch (BindException e) {
      throw new IOException(
          "port %d of 127.0.0.1 is in use: choose another one, or leave --port out for any free one"
              .formatted(port),
          e);
    }
  }

  /** Returns the address of the page. Anyone who knows this address can use the page. */
  public URI address() {
    return gate.address();
  }

  private void handle(HttpExchange exchange) {
    try (exchange) {
      Answer answer = answer(exchange);
      try (InputStream body = answer.body()) {
        show.page().headers().forEach(exchange.getResponseHeaders()::set);
        exchange.getResponseHeaders().set("Content-Type", answer.type());
        exchange.sendResponseHeaders(answer.status(), answer.bytes().orElse(0));
        send(body, exchange.getResponseBody());
      }
    } catch (IOException e) {
      LOG.debug("{} ended: {}", exchange.getRequestURI(), e.toString());
    }
  }

  private static void send(InputStream body, OutputStream out) throws IOException {
    byte[] chunk = new byte[CHUNK_BYTES];
    for (int count = body.read(chunk); count >= 0; count = body.read(chunk)) {
      out.write(chunk, 0, count);
      out.flush();
    }
  }

  private Answer answer(HttpExchange exchange) throws IOException {
    Optional<Gate.Refusal> refusal =
        gate.refuse(exchange.getRequestHeaders(), exchange.getRequestURI());
    if (refusal.isPresent()) {
      return Answer.text(refusal.get().status(), refusal.get().why());
    }
    String what = exchange.getRequestMethod() + " " + gate.file(exchange.getRequestURI());
    if (what.equals("GET ")) {
      return Answer.of(Answer.OK, "text/html", show.page().html());
    }
    byte[] body = exchange.getRequestBody().readNBytes(MOST_BYTES + 1);
    return body.length > MOST_BYTES
        ? Answer.text(Answer.TOO_LARGE, "the request is larger than %d bytes".formatted(MOST_BYTES))
        : show.answer(what, body);
  }

  @Override
  public void close() {
    http.stop(0);
    threads.shutdownNow();
    show.close();
  }
}
