package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseLeasesRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveResponse;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.LockRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.UnlockRequest;

/** A lock that is held throughout, its rivals, a lease without keys, and leases that expire. */
final class Leases {
  private static final long HOLDER = 100;
  private static final long WITHOUT_KEYS = 101;
  private static final long FIRST_SHORT = 1_000;
  private static final long LONG_SECONDS = 3_600;

  private final Endpoints endpoints;
  private final AtomicLong nextShort = new AtomicLong(FIRST_SHORT);
  private final long holderSeconds = Patience.stretched(Duration.ofSeconds(60)).toSeconds();
  private ByteString heldKey = ByteString.EMPTY;

  Leases(Endpoints endpoints) {
    this.endpoints = endpoints;
  }

  void takeLock() {
    endpoints.create("the holder's lease", channel -> grant(channel, HOLDER, holderSeconds));
    heldKey = endpoints.insist("the lock", channel -> lock(channel, HOLDER));
  }

  /** Grants a lease of which no watch tells. */
  void grantWithoutKeys() {
    endpoints.create("a lease without keys", channel -> grant(channel, WITHOUT_KEYS, LONG_SECONDS));
  }

  void renewLock() {
    long seconds = endpoints.call(channel -> Streams.keepAlive(channel, HOLDER));
    assertThat(seconds).as("the TTL of the lock's lease").isEqualTo(holderSeconds);
  }

  /** Waits for the lock until the call's deadline. */
  void contend() {
    ByteString key = endpoints.call(channel -> lock(channel, grantShort(channel)));
    throw new AssertionError("a rival got the held lock, as " + key.toStringUtf8());
  }

  void putExpiringKeys() {
    long lease = endpoints.call(this::grantShort);
    for (String suffix : List.of("/a", "/b")) {
      var put = PutRequest.newBuilder().setKey(bytes("expiring/" + lease + suffix)).setLease(lease);
      endpoints.call(channel -> KVGrpc.newBlockingStub(channel).put(put.build()));
    }
  }

  boolean shortOnesHaveExpired() {
    var list = LeaseLeasesRequest.getDefaultInstance();
    return endpoints
            .call(channel -> LeaseGrpc.newBlockingStub(channel).leaseLeases(list))
            .getLeasesList()
            .stream()
            .allMatch(lease -> lease.getID() < FIRST_SHORT)
        && endpoints
            .call(channel -> KVGrpc.newBlockingStub(channel).range(EventLog.range("expiring/")))
            .getKvsList()
            .isEmpty();
  }

  void verify() {
    assertThat(lookUp(HOLDER).getKeysList()).as("the holder's keys").containsExactly(heldKey);
    assertThat(lookUp(WITHOUT_KEYS).getGrantedTTL())
        .as("the TTL of the lease without keys")
        .isEqualTo(LONG_SECONDS);
  }

  /** Shows that only the holder has kept the rivals waiting. */
  void passLockOn() {
    var unlock = UnlockRequest.newBuilder().setKey(heldKey).build();
    endpoints.insist("the unlock", channel -> LockGrpc.newBlockingStub(channel).unlock(unlock));
    endpoints.insist("the free lock", channel -> lock(channel, grantShort(channel)));
  }

  private LeaseTimeToLiveResponse lookUp(long lease) {
    var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
    return endpoints.insist(
        "lease " + lease, channel -> LeaseGrpc.newBlockingStub(channel).leaseTimeToLive(request));
  }

  private long grantShort(Channel channel) {
    return grant(channel, nextShort.getAndIncrement(), 2);
  }

  private static long grant(Channel channel, long lease, long seconds) {
    var request = LeaseGrantRequest.newBuilder().setID(lease).setTTL(seconds).build();
    return LeaseGrpc.newBlockingStub(channel).leaseGrant(request).getID();
  }

  private static ByteString lock(Channel channel, long lease) {
    var request = LockRequest.newBuilder().setName(bytes("lock")).setLease(lease).build();
    return LockGrpc.newBlockingStub(channel).lock(request).getKey();
  }
}
