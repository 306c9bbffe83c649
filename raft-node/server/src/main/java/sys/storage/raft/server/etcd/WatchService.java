package sys.storage.raft.server.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.watch.LargeRevisions;
import sys.storage.raft.engine.store.watch.WatchMultiplexer;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.clients.threads.SharedThread;

/** Serves etcd's Watch RPC, which streams changes of keys to clients. */
final class WatchService extends WatchGrpc.WatchImplBase implements AutoCloseable {

  /** The size of the events in one response, unless a single revision is larger. */
  private static final int PIECE_BYTES = 64 << 10;

  private final ReadableState state;
  private final MemoryAccount account;
  private final LargeRevisions largeRevisions;
  private final LocalMember self;
  private final Duration progressInterval;
  private final CallerAuthenticator authenticator;
  private final SharedThread thread = new SharedThread();
  private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();

  WatchService(
      ReadableState state,
      LocalMember self,
      CallerAuthenticator authenticator,
      MemoryAccount account,
      Duration progressInterval) {
    this.account = account;
    this.largeRevisions = new LargeRevisions(state, account, PIECE_BYTES);
    this.state = state;
    this.self = self;
    this.progressInterval = progressInterval;
    this.authenticator = authenticator;
  }

  @Override
  public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> out) {
    var stream =
        new WatchStream(
            state,
            self.present(),
            (ServerCallStreamObserver<WatchResponse>) out,
            authenticator,
            thread,
            progressInterval,
            client ->
                new WatchMultiplexer(
                    state,
                    client,
                    largeRevisions,
                    account.newReservation(client.holder()),
                    client::wake),
            streams::remove);
    streams.add(stream);
    stream.begin();
    return stream;
  }

  /**
   * Returns the interval between ticks. A notification is late by up to one tick. etcd also adds up
   * to a tenth of the interval.
   */
  long tickMillis() {
    return Math.min(progressInterval.toMillis() / 10, 1_000);
  }

  /** Call this every {@link #tickMillis}. */
  void tick() {
    streams.forEach(WatchStream::tick);
  }

  /** Counts the watches of all streams. */
  int open() {
    return streams.stream().mapToInt(WatchStream::open).sum();
  }

  Map<Holder, Long> openByHolder() {
    return streams.stream()
        .collect(
            Collectors.groupingBy(WatchStream::holder, Collectors.summingLong(WatchStream::open)));
  }

  @Override
  public void close() {
    streams.forEach(WatchStream::stop);
  }
}
