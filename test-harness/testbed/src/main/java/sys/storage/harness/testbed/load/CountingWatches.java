package sys.storage.harness.testbed.load;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** Many watches of the etcd API, with one connection to each member. Counts their events. */
public final class CountingWatches implements AutoCloseable {

  private final List<ManagedChannel> channels;
  private final AtomicLong created = new AtomicLong();
  private final AtomicLong events = new AtomicLong();
  private volatile String failure = "no watch has failed";

  /**
   * Creates one watch for each key, and spreads the watches evenly over the members.
   *
   * @param members {@code http://host:8080} of each member
   */
  public CountingWatches(List<URI> members, ClientAccess entry, List<String> keys) {
    this.channels =
        members.stream().map(member -> EtcdAccess.channel(member, entry, EtcdAccess.PORT)).toList();
    List<StreamObserver<WatchRequest>> streams =
        channels.stream().map(channel -> WatchGrpc.newStub(channel).watch(new Counter())).toList();
    for (int i = 0; i < keys.size(); i++) {
      var watch = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(keys.get(i)));
      streams
          .get(i % streams.size())
          .onNext(WatchRequest.newBuilder().setCreateRequest(watch).build());
    }
  }

  /** The number of watches that the members have confirmed. */
  public long created() {
    return created.get();
  }

  public long events() {
    return events.get();
  }

  /** The counts and the latest failure, for the message of a failed step. */
  public String describe() {
    return "%,d watches have received %,d events; %s".formatted(created(), events(), failure);
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }

  private final class Counter implements StreamObserver<WatchResponse> {
    @Override
    public void onNext(WatchResponse response) {
      if (response.getCanceled()) {
        failure = "a watch was cancelled: " + response.getCancelReason();
      } else if (response.getCreated()) {
        created.incrementAndGet();
      }
      events.addAndGet(response.getEventsCount());
    }

    @Override
    public void onError(Throwable cause) {
      failure = "a stream failed: " + cause.getMessage();
    }

    @Override
    public void onCompleted() {
      failure = "a member ended its stream";
    }
  }
}
