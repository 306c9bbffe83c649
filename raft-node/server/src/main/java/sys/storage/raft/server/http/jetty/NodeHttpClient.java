package sys.storage.raft.server.http.jetty;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.InputStreamResponseListener;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpFields;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.tls.HttpClients;
import sys.storage.raft.tls.NodeTls;

/**
 * Sends requests to the HTTP ports of other nodes. Each call blocks, and has a timeout.
 * Thread-safe.
 */
public final class NodeHttpClient implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  /**
   * Shorter than the server's idle timeout, so that the client closes an idle connection first. A
   * request would be lost if it were sent on a connection that the server has just closed.
   */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The size limit for the head of an outgoing request. It is generous, because forwarding
   * percent-encodes the path, so a forwarded head can be three times as long as the one that this
   * node received. The receiving node decides whether the result is too long.
   */
  private static final int MAX_HEAD_BYTES = 4 * HttpPort.MAX_REQUEST_HEAD_BYTES;

  private static final byte[] NO_BODY = new byte[0];

  /**
   * The limit on concurrent requests to one node. Further requests wait in a queue, which has room
   * for one request per client connection.
   */
  private static final int MAX_AT_ONCE = 512;

  private final HttpClient http;
  private final Optional<NodeTls> tls;

  /**
   * @param tls empty if the node does not use TLS
   * @throws IOException if the client cannot be started
   */
  public NodeHttpClient(Optional<NodeTls> tls) throws IOException {
    this.tls = tls;
    this.http = HttpClients.client(BudgetedThreadPool.ofClient("node-calls"), tls);
    http.setConnectTimeout(CONNECT_TIMEOUT.toMillis());
    http.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    http.setMaxConnectionsPerDestination(MAX_AT_ONCE);
    http.setMaxRequestHeadersSize(MAX_HEAD_BYTES);
    http.setMaxRequestsQueuedPerDestination(ProcessLimits.ofThisProcess().connectionsPerPort());
    http.setFollowRedirects(false);
    http.setUserAgentField(null);
    // A body without a type is parsed differently from one of Jetty's default type.
    http.setDefaultRequestContentType(null);
    try {
      http.start();
      // Remove the decoders, so that callers get the bytes as they were sent.
      http.getContentDecoderFactories().clear();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot start the HTTP client for calls to other members", e);
    }
  }

  /**
   * The head of a response, with the body as a stream.
   *
   * @param body must be closed; reads fail once the timeout has passed
   */
  public record Answer(int status, HttpFields headers, InputStream body) {}

  /** Sends a GET request; see {@link #send}. */
  public Answer get(URI uri, Map<String, String> headers, Duration limit)
      throws IOException, InterruptedException {
    return send("GET", uri, headers, NO_BODY, limit);
  }

  /**
   * @param uri has the scheme {@code http}, even if the other node uses TLS
   * @param limit the timeout, up to the last byte of the response
   * @throws ConnectException if the request was definitely not sent
   * @throws IOException if no response arrives in time
   */
  public Answer send(
      String method, URI uri, Map<String, String> headers, byte[] body, Duration limit)
      throws IOException, InterruptedException {
    var begun = new AtomicBoolean();
    Request request =
        http.newRequest(tls.map(node -> node.toward(uri)).orElse(uri))
            .method(method)
            .headers(fields -> headers.forEach(fields::put))
            .timeout(limit.toNanos(), TimeUnit.NANOSECONDS)
            .onRequestBegin(_ -> begun.set(true));
    if (body.length > 0) {
      request.body(new BytesRequestContent(headers.get("Content-Type"), body));
    }
    var listener = new InputStreamResponseListener();
    request.send(listener);
    try {
      Response response = listener.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      return new Answer(response.getStatus(), response.getHeaders(), listener.getInputStream());
    } catch (InterruptedException e) {
      var _ = request.abort(e);
      throw e;
    } catch (TimeoutException e) {
      var _ = request.abort(e);
      throw new IOException("no answer within %d ms".formatted(limit.toMillis()), e);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      tls.ifPresent(node -> node.failed(uri));
      if (begun.get() && !(tls.isPresent() && cause instanceof SSLHandshakeException)) {
        throw new IOException(String.valueOf(cause.getMessage()), cause);
      }
      var unsent = new ConnectException(String.valueOf(cause.getMessage()));
      unsent.initCause(cause);
      throw unsent;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      http.stop();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot stop the HTTP client for calls to other members", e);
    }
  }
}
