package sys.storage.raft.node.etcd;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;
import sys.storage.raft.node.state.KeyValueState;

/**
 * A queue of clients that wait for a lock or an election, built as in etcd's own libraries. Each
 * client has a key under a common prefix, and the key is attached to the client's lease. The client
 * with the oldest key is first. Methods block, so each call needs its own thread.
 */
final class LockQueue {

  private static final long PATIENCE_MILLIS = 7_000;
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  /**
   * The TTL of the lease that is granted to a client whose request specifies no lease. As in etcd,
   * the server never renews this lease.
   */
  private static final long OWN_LEASE_SECONDS = 60;

  private final KeyValueState state;
  private final KvService keys;
  private final LeaseService leases;

  LockQueue(KeyValueState state, KvService keys, LeaseService leases) {
    this.state = state;
    this.keys = keys;
    this.leases = leases;
  }

  /**
   * A client's entry in the queue.
   *
   * @param lease the lease that the entry expires with
   * @param created the revision that created the entry's key
   */
  record Entry(ByteString key, long lease, long created, ResponseHeader header) {}

  /**
   * Adds the caller to the queue. An entry's key is derived from its lease, so each lease has at
   * most one entry. If that entry already exists, it keeps its position and gets the new value.
   *
   * @param wishedLease the caller's lease, or 0 if the caller has none. In that case a new lease is
   *     granted, because all callers without a lease would otherwise share one entry
   */
  Entry enter(ByteString name, long wishedLease, ByteString value) {
    long lease = wishedLease == 0 ? grantOwn() : wishedLease;
    ByteString key = prefix(name).concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    TxnResponse entered =
        txn(
            TxnRequest.newBuilder()
                .addCompare(isCreated(key, 0))
                .addSuccess(
                    RequestOp.newBuilder()
                        .setRequestPut(
                            PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease)))
                .addFailure(
                    RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build());
    if (entered.getSucceeded()) {
      return new Entry(key, lease, entered.getHeader().getRevision(), entered.getHeader());
    }
    KeyValue present = entered.getResponses(0).getResponseRange().getKvs(0);
    if (present.getValue().equals(value)) {
      return new Entry(key, lease, present.getCreateRevision(), entered.getHeader());
    }
    var put = PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease);
    return change(
            key, present.getCreateRevision(), RequestOp.newBuilder().setRequestPut(put).build())
        .map(header -> new Entry(key, lease, present.getCreateRevision(), header))
        .orElseGet(() -> enter(name, lease, value)); // The entry was just deleted.
  }

  private long grantOwn() {
    return join(leases.grant(LeaseGrantRequest.newBuilder().setTTL(OWN_LEASE_SECONDS).build()))
        .getID();
  }

  static ByteString prefix(ByteString name) {
    return name.concat(ByteString.copyFromUtf8("/"));
  }

  private static Compare.Builder isCreated(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setCreateRevision(revision);
  }

  /**
   * Waits until all earlier entries are gone.
   *
   * @param gaveUp whether the client has stopped waiting
   * @return true if the entry is now first; false if the client gave up or its lease expired
   */
  boolean awaitTurn(ByteString name, Entry place, BooleanSupplier gaveUp)
      throws InterruptedException {
    while (!gaveUp.getAsBoolean()) {
      RangeResponse before =
          range(
              members(name)
                  .setMaxCreateRevision(place.created() - 1)
                  .setKeysOnly(true)
                  .setLimit(1)
                  .build());
      if (before.getKvsCount() == 0) {
        RangeResponse own =
            range(RangeRequest.newBuilder().setKey(place.key()).setKeysOnly(true).build());
        return own.getKvsCount() > 0 && own.getKvs(0).getCreateRevision() == place.created();
      }
      var unused = state.awaitRevision(before.getHeader().getRevision(), LOOK_AGAIN);
    }
    return false;
  }

  /** Returns the oldest entry, if any. */
  Optional<RangeResponse> first(ByteString name) {
    RangeResponse first =
        range(
            members(name)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1)
                .build());
    return first.getKvsCount() == 0 ? Optional.empty() : Optional.of(first);
  }

  private static RangeRequest.Builder members(ByteString name) {
    ByteString prefix = prefix(name);
    ByteString end = name.concat(ByteString.copyFromUtf8("0")); // '0' is the byte after '/'.
    return RangeRequest.newBuilder().setKey(prefix).setRangeEnd(end);
  }

  /**
   * Changes an entry's key, unless the key has been deleted or recreated.
   *
   * @return empty if the key was not changed
   */
  Optional<ResponseHeader> change(ByteString key, long created, RequestOp change) {
    TxnResponse changed =
        txn(TxnRequest.newBuilder().addCompare(isCreated(key, created)).addSuccess(change).build());
    return changed.getSucceeded() ? Optional.of(changed.getHeader()) : Optional.empty();
  }

  /** Leaves the queue. */
  ResponseHeader leave(ByteString key) {
    return join(keys.delete(DeleteRangeRequest.newBuilder().setKey(key).build())).header();
  }

  /** Returns the single entry in a range response. */
  static KeyValue only(RangeResponse found) {
    return found.getKvs(0);
  }

  private RangeResponse range(RangeRequest request) {
    return join(keys.range(request)).parse(RangeResponse.parser());
  }

  private TxnResponse txn(TxnRequest request) {
    return join(keys.txn(request)).parse(TxnResponse.parser());
  }

  private static <T> T join(CompletableFuture<T> answer) {
    try {
      return answer.orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS).join();
    } catch (CompletionException e) {
      throw EtcdErrors.of(e);
    }
  }
}
