package sys.storage.raft.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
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

  private static final ExecutorService PLATFORM_THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("raft-http-", 0).factory());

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
    HttpRequest timed = timed(request, limit);
    Future<HttpResponse<byte[]>> answer =
        inBackground(() ->
            http.send(
                timed,
                unused -> {
                  begun.set(true);
                  return new LimitedBody(maxBytes);
                }));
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
        // The JDK wraps the failure in a copy, which may have a less specific type.
        throw failure.getCause() instanceof IOException original ? original : failure;
      }
      throw new IOException("the request failed", e.getCause());
    } finally {
      answer.cancel(true);
    }
  }

  /**
   * Runs a call on another thread, so that the caller can give up even during a DNS lookup. The
   * JDK's {@code sendAsync} would need the JVM's common pool, which the application may block. The
   * application may block the carriers of virtual threads too, so only a virtual caller gets one.
   */
  private static <T> Future<T> inBackground(Callable<T> call) {
    if (!Thread.currentThread().isVirtual()) {
      return PLATFORM_THREADS.submit(call);
    }
    var task = new FutureTask<>(call);
    Thread.startVirtualThread(task);
    return task;
  }

  /** Sets the JDK's timeout, which unlike ours reports whether a connection was established. */
  private static HttpRequest timed(HttpRequest request, Duration limit) {
    return request.timeout().filter(own -> own.compareTo(limit) <= 0).isPresent()
        ? request
        : HttpRequest.newBuilder(request, (name, value) -> true).timeout(limit).build();
  }
}
