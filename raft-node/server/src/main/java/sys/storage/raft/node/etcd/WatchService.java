package sys.storage.raft.node.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.state.KeyValueState;

/** Serves etcd's Watch RPC, which streams changes of keys to clients. */
final class WatchService extends WatchGrpc.WatchImplBase implements AutoCloseable {

  private final KeyValueState state;
  private final LocalMember self;
  private final CallerAuthenticator credentials;
  private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();

  WatchService(KeyValueState state, LocalMember self, CallerAuthenticator credentials) {
    this.state = state;
    this.self = self;
    this.credentials = credentials;
  }

  @Override
  public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> out) {
    var stream =
        new WatchStream(
            state,
            self.present(),
            (ServerCallStreamObserver<WatchResponse>) out,
            credentials,
            CallHeadersInterceptor.needsLeader(),
            streams::remove);
    streams.add(stream);
    stream.begin();
    return stream;
  }

  /** Counts the watches of all streams. */
  int open() {
    return streams.stream().mapToInt(WatchStream::open).sum();
  }

  @Override
  public void close() {
    streams.forEach(WatchStream::stop);
  }
}
