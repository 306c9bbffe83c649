package sys.storage.raft.server.testing;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.TxnRequest;

/** Asks one server that speaks etcd's protocol. */
public final class EtcdClient implements AutoCloseable {

  private final ManagedChannel channel;
  public final KVGrpc.KVBlockingStub keys;
  public final LeaseGrpc.LeaseBlockingStub leases;

  /**
   * @param address {@code host:port}
   */
  public EtcdClient(String address) {
    this(builder(address).usePlaintext());
  }

  /** Asks by TLS. */
  public EtcdClient(String address, SslContext tls) {
    this(builder(address).sslContext(tls));
  }

  private static NettyChannelBuilder builder(String address) {
    int colon = address.lastIndexOf(':');
    return NettyChannelBuilder.forAddress(
        address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
  }

  private EtcdClient(NettyChannelBuilder builder) {
    channel = builder.maxInboundMessageSize(Integer.MAX_VALUE).build();
    keys = KVGrpc.newBlockingStub(channel).withWaitForReady();
    leases = LeaseGrpc.newBlockingStub(channel).withWaitForReady();
  }

  public ManagedChannel channel() {
    return channel;
  }

  /** Returns the explanation that a member has sent beside an error. */
  public static String reasonOf(Throwable error) {
    var key = Metadata.Key.of("raft-reason", Metadata.ASCII_STRING_MARSHALLER);
    return Optional.ofNullable(Status.trailersFromThrowable(error))
        .map(it -> it.get(key))
        .orElse("");
  }

  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  /** Writes a key without a lease, and returns the revision. */
  public long put(String key, String value) {
    return put(key, value, 0);
  }

  /** Writes a key that ends with a lease, and returns the revision. */
  public long put(String key, String value, long lease) {
    PutRequest request =
        PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).setLease(lease).build();
    return keys.put(request).getHeader().getRevision();
  }

  /** The key, if it is there. */
  public List<KeyValue> get(String key) {
    return keys.range(RangeRequest.newBuilder().setKey(bytes(key)).build()).getKvsList();
  }

  /** Grants a lease. */
  public long grant(long seconds) {
    return leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(seconds).build()).getID();
  }

  /** What any server would answer: without the names of cluster and member. */
  public Object answer(MessageLite request) {
    try {
      return switch (request) {
        case PutRequest put -> {
          var answer = keys.put(put);
          yield answer.toBuilder().setHeader(revision(answer.getHeader())).build();
        }
        case DeleteRangeRequest deletion -> {
          var answer = keys.deleteRange(deletion);
          yield answer.toBuilder().setHeader(revision(answer.getHeader())).build();
        }
        case RangeRequest range -> {
          var answer = keys.range(range);
          yield answer.toBuilder().setHeader(revision(answer.getHeader())).build();
        }
        case TxnRequest txn -> {
          var answer = keys.txn(txn);
          yield answer.toBuilder().setHeader(revision(answer.getHeader())).build();
        }
        case CompactionRequest compaction -> revision(keys.compact(compaction).getHeader());
        case LeaseGrantRequest grant -> {
          var answer = leases.leaseGrant(grant);
          yield answer.toBuilder().setHeader(revision(answer.getHeader())).build();
        }
        case LeaseRevokeRequest revocation -> revision(leases.leaseRevoke(revocation).getHeader());
        case LeaseTimeToLiveRequest question -> {
          var answer = leases.leaseTimeToLive(question);
          yield answer.getGrantedTTL()
              + " "
              + answer.getKeysList().stream().map(ByteString::toStringUtf8).sorted().toList();
        }
        default -> throw new IllegalArgumentException("no request: " + request.getClass());
      };
    } catch (StatusRuntimeException e) {
      return said(e);
    }
  }

  /** The answer to a range whose parts are put together, as {@link #answer} gives it. */
  public Object streamed(RangeRequest request) {
    try {
      var whole = RangeResponse.newBuilder();
      keys.rangeStream(request).forEachRemaining(part -> whole.mergeFrom(part.getRangeResponse()));
      return whole.setHeader(revision(whole.getHeader())).build();
    } catch (StatusRuntimeException e) {
      return said(e);
    }
  }

  private static String said(StatusRuntimeException refusal) {
    Status status = refusal.getStatus();
    return status.getCode() + ": " + status.getDescription();
  }

  static ResponseHeader revision(ResponseHeader header) {
    return ResponseHeader.newBuilder().setRevision(header.getRevision()).build();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
