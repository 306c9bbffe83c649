package sys.storage.raft.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One request and its whole answer, bounded in time and size. The JDK's own timeout ends when the
 * headers are there: a body that stops half-way would hold the caller for ever.
 */
public final class Exchange {

  /** The JDK's timer fires at the same moment as the caller's, or a little later when busy. */
  private static final long VERDICT_MILLIS = 1_000;

  private Exchange() {}

  /**
   * Blocks until the answer is there. Any thread.
   *
   * @param limit until the last byte of the answer
   * @param maxBytes of the answer's body
   * @throws java.net.ConnectException when nothing was sent
   * @throws java.net.http.HttpConnectTimeoutException when nothing was sent
   * @throws IOException when there is no answer in time, it breaks off, or is too long: the request
   *     may have been carried out
   */
  public static HttpResponse<byte[]> send(
      HttpClient http, HttpRequest request, Duration limit, long maxBytes)
      throws IOException, InterruptedException {
    var begun = new AtomicBoolean();
    BodyHandler<byte[]> body = BodyHandlers.limiting(BodyHandlers.ofByteArray(), maxBytes);
    CompletableFuture<HttpResponse<byte[]>> answer =
        http.sendAsync(
            timed(request, limit),
            head -> {
              begun.set(true);
              return body.apply(head);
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

  /** The JDK's own timeout says whether there was a connection, which ours cannot. */
  private static HttpRequest timed(HttpRequest request, Duration limit) {
    return request.timeout().isPresent()
        ? request
        : HttpRequest.newBuilder(request, (name, value) -> true).timeout(limit).build();
  }
}
