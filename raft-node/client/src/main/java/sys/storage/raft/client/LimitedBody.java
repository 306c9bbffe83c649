package sys.storage.raft.client;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/**
 * Collects the body of a response, and fails as soon as the body exceeds a limit. Java 21 lacks
 * {@code BodyHandlers.limiting}. The HTTP client calls the methods one at a time.
 */
final class LimitedBody implements BodySubscriber<byte[]> {

  private final BodySubscriber<byte[]> body = BodySubscribers.ofByteArray();
  private final long maxBytes;
  private Optional<Flow.Subscription> subscription = Optional.empty();
  private long receivedBytes;

  LimitedBody(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return body.getBody();
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    this.subscription = Optional.of(subscription);
    body.onSubscribe(subscription);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    // More signals may arrive after the cancellation.
    if (isTooLong()) {
      return;
    }
    for (ByteBuffer buffer : buffers) {
      receivedBytes += buffer.remaining();
    }
    if (isTooLong()) {
      body.onError(new IOException("the response is longer than %d bytes".formatted(maxBytes)));
      subscription.orElseThrow().cancel();
    } else {
      body.onNext(buffers);
    }
  }

  @Override
  public void onError(Throwable failure) {
    if (!isTooLong()) {
      body.onError(failure);
    }
  }

  @Override
  public void onComplete() {
    if (!isTooLong()) {
      body.onComplete();
    }
  }

  private boolean isTooLong() {
    return receivedBytes > maxBytes;
  }
}
