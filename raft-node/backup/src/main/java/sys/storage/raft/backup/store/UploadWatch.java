package sys.storage.raft.backup.store;

import com.google.common.base.Throwables;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Ends an upload only if its bytes stop moving. An HTTP client alone would wait for ever in a
 * write, and would count the time in which the socket buffers drain as silence of the store.
 *
 * @param client must wait for the answer to an upload at least as long as both durations together
 * @param longestDrain how long full socket buffers may take to drain, which the sender cannot see
 */
record UploadWatch(SdkHttpClient client, Duration silence, Duration longestDrain)
    implements SdkHttpClient {

  /** Linux's default limit for the send buffer of a socket. */
  private static final long BUFFERED_BYTES = 4 << 20;

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    long bytes =
        request.httpRequest().firstMatchingHeader("Content-Length").map(Long::valueOf).orElse(0L);
    Duration drain =
        longestDrain.multipliedBy(Math.min(bytes, BUFFERED_BYTES)).dividedBy(BUFFERED_BYTES);
    Duration limit = silence.plus(drain);
    return request.contentStreamProvider().isEmpty()
        ? client.prepareRequest(request)
        : new Upload(client, request, limit);
  }

  @Override
  public void close() {
    client.close();
  }

  private static final class Upload implements ExecutableHttpRequest {
    private final AtomicLong writes = new AtomicLong();
    private final ExecutableHttpRequest request;
    private final Duration limit;

    private Upload(SdkHttpClient client, HttpExecuteRequest original, Duration limit) {
      ContentStreamProvider body = original.contentStreamProvider().orElseThrow();
      this.limit = limit;
      this.request =
          client.prepareRequest(
              HttpExecuteRequest.builder()
                  .request(original.httpRequest())
                  .contentStreamProvider(() -> counting(body.newStream()))
                  .build());
    }

    private InputStream counting(InputStream body) {
      return new FilterInputStream(body) {
        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
          writes.incrementAndGet();
          return super.read(target, offset, length);
        }
      };
    }

    @Override
    public HttpExecuteResponse call() throws IOException {
      var response = new FutureTask<>(request);
      Thread sender = Thread.ofVirtual().name("upload").start(response);
      try {
        for (long seen = 0; !sender.join(limit); seen = writes.get()) {
          if (writes.get() == seen) {
            throw new SocketTimeoutException(
                "no bytes have moved for %d ms".formatted(limit.toMillis()));
          }
        }
        return response.get();
      } catch (ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        Throwables.throwIfUnchecked(cause);
        throw cause instanceof IOException failure ? failure : new IOException(cause);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the upload was interrupted");
      } finally {
        // This closes the socket of a blocked virtual thread. With TLS, abort() would block too.
        sender.interrupt();
      }
    }

    @Override
    public void abort() {
      request.abort();
    }
  }
}
