package sys.storage.raft.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/**
 * Sends an HTTP request and reads the whole response, with limits on time and size. The JDK's own
 * timeout ends when the headers arrive, so a body that stalls would block the caller forever.
 */
public final class Exchange {

  private Exchange() {}

  /**
   * Sends a request and blocks until the whole response has arrived. Thread-safe.
   *
   * @param limit the time limit, up to the last byte of the response. It cannot interrupt the
   *     lookup of a host name, and the JDK waits for the headers again if it repeats a GET on a new
   *     connection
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
    long begunNanos = System.nanoTime();
    try {
      // sendAsync would deliver its result through the JVM's common pool. On two cores, that pool
      // has one thread, which any task of the application may block.
      return http.send(
          timed(request, limit), unused -> new LimitedBody(maxBytes, limit, begunNanos));
    } catch (IOException e) {
      // The JDK wraps the failure in a copy, which may have a less specific type.
      throw e.getCause() instanceof IOException original ? original : e;
    } catch (IllegalArgumentException e) {
      // The JDK reports some malformed headers of a response in this way.
      throw new IOException("the request failed", e);
    }
  }

  /** Sets the JDK's timeout, which also reports whether a connection was established. */
  private static HttpRequest timed(HttpRequest request, Duration limit) {
    return request.timeout().filter(own -> own.compareTo(limit) <= 0).isPresent()
        ? request
        : HttpRequest.newBuilder(request, (name, value) -> true).timeout(limit).build();
  }
}
