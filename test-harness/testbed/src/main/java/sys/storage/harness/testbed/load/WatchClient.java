package sys.storage.harness.testbed.load;

import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.harness.simulation.runs.watch.ResumingWatch;
import sys.storage.harness.simulation.runs.watch.Watched;
import sys.storage.harness.simulation.runs.watch.WatchedKeys;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchProgressRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/**
 * A client that follows some keys with watches of the etcd API. Each watch goes to a random member,
 * and is closed after at most a few seconds. The next watch resumes after the last revision that
 * the client has seen.
 */
final class WatchClient implements Runnable {

  private static final int LEAST_MILLIS = 200;
  private static final int MOST_MILLIS = 5_000;
  private static final long LOOK_MILLIS = 100;

  /** Avoids a busy loop: a stopped member fails at once, and the next one may be stopped too. */
  private static final long PAUSE_MILLIS = 50;

  private static final WatchRequest PROGRESS_REQUEST =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  private final ClientAccess entry;
  private final Supplier<List<URI>> endpoints;
  private final ResumingWatch following;
  private final Random random;

  /** The client stops once it has seen all events up to this revision. */
  private volatile long last = Long.MAX_VALUE;

  private volatile boolean stopped;

  WatchClient(int number, WatchedKeys keys, ClientAccess entry, Supplier<List<URI>> endpoints) {
    this.entry = entry;
    this.endpoints = endpoints;
    this.following = new ResumingWatch("watcher " + number, keys, number % 2 == 0, 1);
    this.random = new Random(number);
  }

  /** Queues the responses of a stream. An empty element marks the end of the stream. */
  private static final class Inbox implements ClientResponseObserver<WatchRequest, WatchResponse> {

    private final BlockingQueue<Optional<WatchResponse>> answers = new LinkedBlockingQueue<>();

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchRequest> requests) {}

    @Override
    public void onNext(WatchResponse answer) {
      answers.add(Optional.of(answer));
    }

    @Override
    public void onError(Throwable failure) {
      answers.add(Optional.empty());
    }

    @Override
    public void onCompleted() {
      answers.add(Optional.empty());
    }
  }

  /** Makes the client stop once it has seen all events up to a revision of the etcd API. */
  void endAt(long revision) {
    last = revision;
  }

  /** Makes the client stop soon, even if it has not seen all events. */
  void stop() {
    stopped = true;
  }

  private boolean isDone() {
    return stopped || following.next() > last;
  }

  @Override
  public void run() {
    try {
      while (!isDone()) {
        List<URI> members = endpoints.get();
        URI member = members.get(random.nextInt(members.size()));
        ManagedChannel channel = EtcdAccess.channel(member, entry, EtcdAccess.PORT);
        try {
          watch(channel, member.getHost());
        } finally {
          channel.shutdownNow();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void watch(ManagedChannel channel, String member) throws InterruptedException {
    // With this header, a member that has lost its leader ends the stream.
    var needsLeader = new Metadata();
    needsLeader.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    var inbox = new Inbox();
    var requests =
        WatchGrpc.newStub(
                ClientInterceptors.intercept(
                    channel, MetadataUtils.newAttachHeadersInterceptor(needsLeader)))
            .watch(inbox);
    requests.onNext(following.request(1, member));
    long endNanos =
        System.nanoTime()
            + TimeUnit.MILLISECONDS.toNanos(random.nextInt(LEAST_MILLIS, MOST_MILLIS));
    while (!isDone() && System.nanoTime() < endNanos && following.isOpen()) {
      Optional<WatchResponse> answer = inbox.answers.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS);
      if (answer == null) {
        requests.onNext(PROGRESS_REQUEST);
      } else if (answer.isPresent()) {
        following.receive(answer.get());
      } else {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        break;
      }
    }
    following.end();
  }

  /** Returns all watches of this client. Call only after the client has stopped. */
  List<Watched> watched() {
    return following.watched();
  }

  /** Returns the first revision that the client has not seen yet, for error messages. */
  long next() {
    return following.next();
  }
}
