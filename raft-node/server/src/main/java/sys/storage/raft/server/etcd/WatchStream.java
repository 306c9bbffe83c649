package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.state.auth.PermissionChecker.Use;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.watch.WatchMultiplexer;
import sys.storage.raft.engine.store.watch.WatchResponseSink;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.clients.threads.SharedThread;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/**
 * One client's gRPC stream with its {@link WatchMultiplexer}. One thread at a time does the work
 * for the stream. An idle stream has no thread, because a thread would double its memory. The
 * thread pauses until the client has read what was sent, so a slow client cannot fill the heap.
 */
final class WatchStream implements StreamObserver<WatchRequest>, WatchResponseSink {

  /**
   * The most requests that wait for the stream's thread. The client must wait with further ones.
   */
  private static final int WINDOW = 16;

  private static final int MAX_REQUEST_BYTES = 3 * Key.MAX_BYTES;
  private static final ByteString TOO_LONG_KEY = ByteString.copyFrom(new byte[Key.MAX_BYTES + 1]);

  /** A client that is reading takes less time than this. A longer wait is counted as memory. */
  private static final long BRIEF_MILLIS = 100;

  private final ReadableState state;
  private final MemberView member;
  private final ServerCallStreamObserver<WatchResponse> out;
  private final ApiCall call = ApiCall.current();
  private final CallerAuthenticator authenticator;
  private final SharedThread thread;
  private final long progressNanos;
  private final Consumer<WatchStream> ended;
  private final CallMemory memory = CallMemory.current();
  private final Context context = Context.current().fork();
  private final Semaphore clientRead = new Semaphore(0);

  /** Whether a thread works for the stream. Stays true once the stream has ended. */
  private final AtomicBoolean working = new AtomicBoolean();

  private volatile boolean hasNews;
  private final Queue<WatchRequest> requests = new ConcurrentLinkedQueue<>();
  private final WatchMultiplexer watches;

  private volatile long lastProgressNanos = System.nanoTime();

  /** The number of watches on this stream, published for other threads. */
  private volatile int open;

  private volatile boolean over;
  private volatile boolean stopped;

  /** Whether the stream has begun its one batch of events on the shared thread. */
  private boolean hadTurn;

  WatchStream(
      ReadableState state,
      MemberView member,
      ServerCallStreamObserver<WatchResponse> out,
      CallerAuthenticator authenticator,
      SharedThread thread,
      Duration progressInterval,
      Function<WatchStream, WatchMultiplexer> watches,
      Consumer<WatchStream> ended) {
    this.state = state;
    this.member = member;
    this.out = out;
    this.authenticator = authenticator;
    this.thread = thread;
    this.progressNanos = progressInterval.toNanos();
    this.ended = ended;
    this.watches = watches.apply(this);
  }

  void begin() {
    out.setOnReadyHandler(() -> {
      if (working.get()) {
        clientRead.release();
      }
    });
    out.setOnCancelHandler(this::end);
    call.batchResponses();
    out.disableAutoRequest();
    out.request(WINDOW);
  }

  /** Has the stream look for requests and events. Never blocks. */
  void wake() {
    hasNews = true;
    if (!working.get() && working.compareAndSet(false, true)) {
      thread.execute(context.wrap(this::run));
    }
  }

  /** Wakes the stream if progress notifications or a permission check are due. */
  void tick() {
    if (isProgressDue() || watches.needsPermissionCheck()) {
      wake();
    }
  }

  Holder holder() {
    return memory.holder();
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
    clientRead.release();
    wake();
  }

  @Override
  public void onNext(WatchRequest request) {
    if (request.getSerializedSize() > MAX_REQUEST_BYTES) {
      requests.add(tooLarge(request));
    } else {
      requests.add(request);
    }
    wake();
  }

  /**
   * Replaces a request that is too large to be valid, and too large to be kept in the queue. The
   * watch is then refused for its key.
   */
  private static WatchRequest tooLarge(WatchRequest request) {
    var refused =
        WatchCreateRequest.newBuilder()
            .setWatchId(request.getCreateRequest().getWatchId())
            .setKey(TOO_LONG_KEY);
    return WatchRequest.newBuilder().setCreateRequest(refused).build();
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
    hadTurn = false;
    try {
      do {
        hasNews = false;
        work();
        if (over) {
          throw endReason();
        }
        working.set(false);
      } while (hasNews && working.compareAndSet(false, true));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      fail(EtcdErrors.stopped());
    } catch (MemoryExhaustedException e) {
      // With this status, the client resumes its watches instead of ending them.
      fail(EtcdErrors.notHere("etcdserver: " + e.getMessage()));
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  private void work() throws InterruptedException {
    for (WatchRequest request = requests.poll();
        request != null && !over;
        request = requests.poll()) {
      thread.leave(); // A new watch may read a long history.
      watches.take(request);
      out.request(1);
    }
    watches.follow();
    open = watches.count();
    if (isProgressDue()) {
      lastProgressNanos = System.nanoTime();
      watches.tellProgress();
    }
    thread.afterBatch(call::flush);
  }

  private RuntimeException endReason() {
    return stopped
        ? EtcdErrors.notHere("etcdserver: server stopped")
        : Status.CANCELLED.asRuntimeException();
  }

  private void fail(RuntimeException reason) {
    thread.leave();
    watches.close();
    ended.accept(this);
    if (!out.isCancelled()) {
      out.onError(EtcdErrors.of(reason));
    }
  }

  private boolean isProgressDue() {
    return System.nanoTime() - lastProgressNanos >= progressNanos;
  }

  @Override
  public void send(WatchResponse response) {
    out.onNext(response);
  }

  @Override
  public void send(WatchResponse head, Payload events) {
    try (Payload response = events.withPrefix(head.toByteArray())) {
      call.send(response);
    }
  }

  @Override
  public boolean isReady() {
    return out.isReady();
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
      state.rights().require(Use.READ, authenticator.caller(), key, rangeEnd);
      return Optional.empty();
    } catch (EtcdFailure refused) {
      return Optional.of(EtcdErrors.text(refused));
    }
  }

  /**
   * A stream cannot replace its token. After {@code UNAVAILABLE}, a client logs in again and
   * resumes its watches on a new stream.
   */
  @Override
  public void requireLogin() {
    try {
      state.rights().requireUser(authenticator.caller());
    } catch (EtcdFailure refused) {
      throw EtcdErrors.notHere(refused.reason().text());
    }
  }

  @Override
  public void awaitReady() throws InterruptedException {
    boolean isFirst = !hadTurn;
    hadTurn = true;
    if (isFirst && out.isReady()) {
      return;
    }
    thread.leave();
    clientRead.drainPermits();
    call.flush();
    if (out.isReady()
        || (clientRead.tryAcquire(BRIEF_MILLIS, TimeUnit.MILLISECONDS) && out.isReady())) {
      return;
    }
    if (!over) {
      try (Reservation _ = memory.chargeThread()) {
        while (!out.isReady() && !over) {
          clientRead.acquire();
        }
      }
    }
    if (over) {
      throw endReason();
    }
  }
}
