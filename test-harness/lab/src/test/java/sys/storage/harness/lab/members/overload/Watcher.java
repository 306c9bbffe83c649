package sys.storage.harness.lab.members.overload;

import static sys.storage.harness.patience.Eventually.await;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** A watch on a connection of its own, which reads at once and counts its events. */
final class Watcher implements StreamObserver<WatchResponse>, AutoCloseable {

  static final String COMPLETE = "got all events";

  private final ManagedChannel channel;
  private final CompletableFuture<Boolean> created = new CompletableFuture<>();
  private final CompletableFuture<String> outcome = new CompletableFuture<>();
  private final AtomicInteger events = new AtomicInteger();
  private final AtomicLong previousValueBytes = new AtomicLong();
  private final int expected;

  private Watcher(ManagedChannel channel, int expected) {
    this.channel = channel;
    this.expected = expected;
  }

  /** Returns when the member has created the watch. */
  static Watcher start(ManagedChannel channel, WatchCreateRequest request, int expected) {
    var watcher = new Watcher(channel, expected);
    WatchGrpc.newStub(channel)
        .watch(watcher)
        .onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
    await("the creation of a watch")
        .pollInterval(Duration.ofMillis(5))
        .until(watcher.created::isDone);
    return watcher;
  }

  /** Returns {@link #COMPLETE}, or what happened instead. */
  String awaitOutcome() {
    await("%d events".formatted(expected))
        .atMost(Cluster.LIMIT)
        .until(events::get, _ -> outcome.isDone());
    return outcome.join();
  }

  /** Empty if the watch still waits for events after that time. */
  Optional<String> outcomeWithin(Duration time) {
    return outcome
        .thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), time.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  long previousValueBytes() {
    return previousValueBytes.get();
  }

  @Override
  public void onNext(WatchResponse response) {
    created.complete(true);
    response
        .getEventsList()
        .forEach(event -> previousValueBytes.addAndGet(event.getPrevKv().getValue().size()));
    int count = events.addAndGet(response.getEventsCount());
    if (response.getCanceled()) {
      end(
          "cancelled with compact_revision %d %s"
              .formatted(response.getCompactRevision(), response.getCancelReason()));
    } else if (count >= expected) {
      outcome.complete(count == expected ? COMPLETE : "got %d events".formatted(count));
    }
  }

  @Override
  public void onError(Throwable error) {
    end(error.toString());
  }

  @Override
  public void onCompleted() {
    end("ended by the member");
  }

  private void end(String reason) {
    outcome.complete("%s, after %d events".formatted(reason, events.get()));
    created.complete(false);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
