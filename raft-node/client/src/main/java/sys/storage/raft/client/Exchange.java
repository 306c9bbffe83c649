package sys.storage.raft.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends an HTTP request and reads the whole response, with limits on time and size. The JDK's own
 * timeout ends when the headers arrive, so a body that stalls would block the caller forever.
 */
public final class Exchange {

  /**
   * The extra time to wait for the JDK's timeout. That timeout fires at the same moment as the
   * caller's, or a little later on a busy machine.
   */
  private static final long VERDICT_MILLIS = 1_000;

  private Exchange() {}

  /**
   * Sends a request and blocks until the whole response has arrived. Thread-safe.
   *
   * @param limit the time limit, up to the last byte of the response
   * @param maxBytes the maximum size of the response body
   * @throws java.net.ConnectException if the connection failed, so nothing was sent
   * @throws java.net.http.HttpConnectTimeoutException if connecting timed out, so nothing was sent
   * @throws IOException if the response is late, incomplete or too long. The request may have been
   *     executed
   */
  public static HttpResponse<byte[]> send(
      HttpClient http, HttpRequest request, Duration limit, long maxBytes)
      throws IOException, InterruptedException {
    if (maxBytes < 0) {
      throw new IllegalArgumentException("maxBytes %d is below 0".formatted(maxBytes));
    }
    var begun = new AtomicBoolean();
    CompletableFuture<HttpResponse<byte[]>> answer =
        http.sendAsync(
            timed(request, limit),
            unused -> {
              begun.set(true);
              return new LimitedBody(maxBytes);
            });
    try {
      try {
        return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        if (begun.get()) {
          throw e;
        }
        return answer.get(VERDICT_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException e) {
      throw new HttpTimeoutException(
          "no complete response within %d ms".formatted(limit.toMillis()));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IOException("the request failed", e.getCause());
    } finally {
      answer.cancel(true);
    }
  }

  /** Adds the JDK's timeout, which unlike ours reports whether a connection was established. */
  private static HttpRequest timed(HttpRequest request, Duration limit) {
    return request.timeout().isPresent()
        ? request
        : HttpRequest.newBuilder(request, (name, value) -> true).timeout(limit).build();
  }
}
