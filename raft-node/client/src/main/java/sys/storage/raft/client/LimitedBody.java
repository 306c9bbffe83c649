package sys.storage.raft.client;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Collects the body of a response, and fails as soon as the body is too long or too late. Java 21
 * lacks {@code BodyHandlers.limiting}. The HTTP client calls the methods one at a time.
 */
final class LimitedBody implements BodySubscriber<byte[]> {

  private final BodySubscriber<byte[]> body = BodySubscribers.ofByteArray();
  private final CompletableFuture<byte[]> result = new CompletableFuture<>();
  private final long maxBytes;
  private final Duration limit;
  private final long begunNanos;
  private volatile Optional<Flow.Subscription> subscription = Optional.empty();
  private long receivedBytes;

  LimitedBody(long maxBytes, Duration limit, long begunNanos) {
    this.maxBytes = maxBytes;
    this.limit = limit;
    this.begunNanos = begunNanos;
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return result;
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    this.subscription = Optional.of(subscription);
    body.onSubscribe(subscription);
    var unused =
        body.getBody()
            .toCompletableFuture()
            .orTimeout(limit.toNanos() - (System.nanoTime() - begunNanos), TimeUnit.NANOSECONDS)
            .whenComplete(
                (bytes, failure) -> {
                  if (failure == null) {
                    result.complete(bytes);
                  } else if (failure instanceof TimeoutException) {
                    abort(
                        new HttpTimeoutException(
                            "no complete response within %d ms".formatted(limit.toMillis())));
                  }
                });
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    // More signals may arrive after the cancellation.
    if (result.isDone()) {
      return;
    }
    for (ByteBuffer buffer : buffers) {
      receivedBytes += buffer.remaining();
    }
    if (receivedBytes > maxBytes) {
      var failure = new IOException("the response is longer than %d bytes".formatted(maxBytes));
      body.onError(failure);
      abort(failure);
    } else {
      body.onNext(buffers);
    }
  }

  @Override
  public void onError(Throwable failure) {
    body.onError(failure);
    result.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    body.onComplete();
  }

  private void abort(IOException reason) {
    result.completeExceptionally(reason);
    subscription.orElseThrow().cancel();
  }
}
