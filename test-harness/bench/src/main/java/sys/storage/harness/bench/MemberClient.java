package sys.storage.harness.bench;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.SnapshotRequest;
import sys.storage.raft.etcd.api.SnapshotResponse;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.StatusResponse;

/** A connection to the etcd API of one member that holds a large data set. Thread-safe. */
final class MemberClient implements AutoCloseable {

  private static final int PAGE_KEYS = 500;
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final ManagedChannel channel;

  MemberClient(URI address) {
    // gRPC's own retries cost CPU time, and would hide failures.
    this.channel =
        NettyChannelBuilder.forAddress(address.getHost(), address.getPort())
            .usePlaintext()
            .disableRetry()
            .build();
  }

  KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel).withDeadlineAfter(LIMIT);
  }

  private MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
    return MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(LIMIT);
  }

  /** Reads a key linearizably. */
  RangeResponse get(int number) {
    return kv().range(RangeRequest.newBuilder().setKey(ExpectedKeys.key(number)).build());
  }

  long revision() {
    return get(0).getHeader().getRevision();
  }

  long term() {
    return maintenance().status(StatusRequest.getDefaultInstance()).getRaftTerm();
  }

  boolean leads() {
    StatusResponse status = maintenance().status(StatusRequest.getDefaultInstance());
    return status.getLeader() == status.getHeader().getMemberId();
  }

  /** Returns whether the member answers a linearizable read. */
  boolean serves() {
    channel.resetConnectBackoff(); // The client's backoff would count as the member's downtime.
    try {
      return get(0).getKvsCount() == 1;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }

  /** Whether the member's own state has reached a revision. A loading member may not answer. */
  boolean hasApplied(long revision) {
    var read = RangeRequest.newBuilder().setKey(ExpectedKeys.key(0)).setSerializable(true).build();
    try {
      return kv().range(read).getHeader().getRevision() >= revision;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }

  boolean hasCompacted(long revision) {
    try {
      var _ =
          kv().range(
                  RangeRequest.newBuilder()
                      .setKey(ExpectedKeys.key(0))
                      .setRevision(revision)
                      .build());
      return false;
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
        throw e;
      }
      return true;
    }
  }

  Iterator<SnapshotResponse> snapshot(Duration limit) {
    return maintenance().withDeadlineAfter(limit).snapshot(SnapshotRequest.getDefaultInstance());
  }

  long count() {
    return kv().range(from(ExpectedKeys.FIRST).setCountOnly(true).build()).getCount();
  }

  /** Lists the keys as kube-apiserver does. Each step of the iterator requests one page. */
  Iterator<List<KeyValue>> pages() {
    long revision = revision();
    return new Iterator<>() {
      private ByteString start = ExpectedKeys.FIRST;
      private boolean more = true;

      @Override
      public boolean hasNext() {
        return more;
      }

      @Override
      public List<KeyValue> next() {
        RangeResponse page =
            kv().range(from(start).setLimit(PAGE_KEYS).setRevision(revision).build());
        more = page.getMore();
        if (more) {
          start = page.getKvsList().getLast().getKey().concat(ByteString.copyFrom(new byte[1]));
        }
        return page.getKvsList();
      }
    };
  }

  private static RangeRequest.Builder from(ByteString key) {
    return RangeRequest.newBuilder().setKey(key).setRangeEnd(ExpectedKeys.END);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
