package sys.storage.raft.node.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.UncaughtErrors;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.auth.PermissionChecker.Use;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.watch.WatchMultiplexer;
import sys.storage.raft.node.watch.WatchResponseSink;

/**
 * One client's gRPC stream with its {@link WatchMultiplexer}. A single thread does all the work for
 * the stream. That thread pauses until the client has read what was sent, so a slow client cannot
 * fill the heap.
 */
final class WatchStream implements StreamObserver<WatchRequest>, WatchResponseSink {

  /** Each stream keeps up to this much data in memory until its client reads it. */
  private static final int MAX_CHUNK_BYTES = 64 << 10;

  private static final long PROGRESS_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * How long this member may be without a known leader before it fails a stream whose client has
   * set the {@code hasleader} header. This is longer than an election takes, so an ordinary change
   * of leader does not end the stream.
   */
  private static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final KeyValueState state;
  private final RaftMember member;
  private final ServerCallStreamObserver<WatchResponse> out;
  private final CallerAuthenticator credentials;
  private final boolean needsLeader;
  private final Consumer<WatchStream> ended;
  private final Semaphore news = new Semaphore(0);
  private final Queue<WatchRequest> requests = new ConcurrentLinkedQueue<>();
  private final WatchMultiplexer watches;

  private long lastProgressNanos = System.nanoTime();
  private long ledNanos = lastProgressNanos;

  /** The number of watches on this stream, published for other threads. */
  private volatile int open;

  private volatile boolean over;
  private volatile boolean stopped;

  WatchStream(
      KeyValueState state,
      RaftMember member,
      ServerCallStreamObserver<WatchResponse> out,
      CallerAuthenticator credentials,
      boolean needsLeader,
      Consumer<WatchStream> ended) {
    this.state = state;
    this.member = member;
    this.out = out;
    this.credentials = credentials;
    this.needsLeader = needsLeader;
    this.ended = ended;
    this.watches = new WatchMultiplexer(state, this, MAX_CHUNK_BYTES);
  }

  void begin() {
    out.setOnReadyHandler(news::release);
    out.setOnCancelHandler(this::end);
    Thread.ofVirtual()
        .name("watch-stream")
        .start(UncaughtErrors.reporting(Context.current().fork().wrap(this::run)));
  }

  int open() {
    return open;
  }

  /** Ends the stream soon because the node is stopping. The client resumes on another member. */
  void stop() {
    stopped = true;
    end();
  }

  private void end() {
    over = true;
    news.release();
  }

  @Override
  public void onNext(WatchRequest request) {
    requests.add(request);
    news.release();
  }

  @Override
  public void onError(Throwable gone) {
    end();
  }

  /**
   * Does nothing, so that the watches keep running after the client half-closes the stream. grpcurl
   * and Rust clients half-close the stream and still expect events.
   */
  @Override
  public void onCompleted() {}

  private void run() {
    try (KeyValueState.Subscription _ = state.onRevision(_ -> news.release())) {
      while (!over) {
        var unused = news.tryAcquire(1, TimeUnit.SECONDS);
        news.drainPermits();
        for (WatchRequest request = requests.poll(); request != null; request = requests.poll()) {
          watches.take(request);
        }
        watches.follow();
        open = watches.count();
        tellProgress();
        checkLeader();
      }
      if (stopped) {
        throw EtcdErrors.notHere("etcdserver: server stopped");
      }
      if (!out.isCancelled()) {
        out.onCompleted();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!out.isCancelled()) {
        out.onError(EtcdErrors.of(e));
      }
    } finally {
      ended.accept(this);
    }
  }

  /**
   * Fails the stream if the client requires a leader and there is none. A partitioned member sees
   * no changes, so the client should switch members.
   */
  private void checkLeader() {
    if (member.status().leader().isPresent()) {
      ledNanos = System.nanoTime();
    } else if (needsLeader && System.nanoTime() - ledNanos > LEADERLESS_NANOS) {
      throw EtcdErrors.noLeader();
    }
  }

  @Override
  public void send(WatchResponse response) {
    out.onNext(response);
  }

  @Override
  public boolean isGone() {
    return over;
  }

  @Override
  public ResponseHeader header(long etcdRevision) {
    return ResponseHeaders.of(member, etcdRevision);
  }

  @Override
  public Optional<String> refusal(ByteString key, ByteString rangeEnd) {
    try {
      state.rights().require(Use.READ, credentials.caller(), key, rangeEnd);
      return Optional.empty();
    } catch (EtcdFailure refused) {
      return Optional.of(EtcdErrors.text(refused));
    }
  }

  @Override
  public void awaitReady() throws InterruptedException {
    while (!out.isReady()) {
      if (out.isCancelled()) {
        throw Status.CANCELLED.asRuntimeException();
      }
      var unused = news.tryAcquire(1, TimeUnit.SECONDS);
    }
    news.release(); // The loop above may have consumed the signal that a request has arrived.
  }

  private void tellProgress() {
    if (System.nanoTime() - lastProgressNanos >= PROGRESS_NANOS) {
      lastProgressNanos = System.nanoTime();
      watches.tellProgress();
    }
  }
}
