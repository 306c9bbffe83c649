package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RangeRequest.SortTarget;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;

/**
 * Reads and writes the keys of locks and elections, in the layout of etcd's own libraries. Each
 * client has a key under the prefix {@code name/}, and the key is attached to the client's lease.
 * The client with the oldest key is first. Each method blocks until its request is answered.
 */
final class QueueKeys {

  /** The TTL of a lease for a client that names none. As in etcd, no member renews this lease. */
  private static final long OWN_LEASE_SECONDS = 60;

  private static final ByteString SEPARATOR = ByteString.copyFromUtf8("/");
  private static final ByteString AFTER_SEPARATOR = ByteString.copyFromUtf8("0");

  private final KvService keys;
  private final LeaseService leases;

  QueueKeys(KvService keys, LeaseService leases) {
    this.keys = keys;
    this.leases = leases;
  }

  /**
   * A client's entry in a queue.
   *
   * @param created the revision that created the entry's key
   * @param isNew false if an earlier call with the same lease created the entry
   * @param header the header of the write that added the entry
   */
  record Entry(
      ByteString name,
      ByteString key,
      long lease,
      long created,
      boolean isNew,
      ResponseHeader header) {

    boolean is(KeyValue stored) {
      return stored.getKey().equals(key) && stored.getCreateRevision() == created;
    }
  }

  /** Grants a lease if the client names none. All such clients would otherwise share one entry. */
  long leaseFor(long named) {
    return named != 0
        ? named
        : join(leases.grant(LeaseGrantRequest.newBuilder().setTTL(OWN_LEASE_SECONDS).build()))
            .getID();
  }

  /**
   * Adds an entry. Its key is derived from its lease, so each lease has at most one entry. An entry
   * that already exists keeps its position, and gets the new value.
   */
  Entry add(ByteString name, long lease, ByteString value) {
    ByteString key =
        name.concat(SEPARATOR).concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    RequestOp put = put(key, value, lease);
    while (true) {
      var read = RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key));
      TxnResponse added = txn(ifCreated(key, 0, put).addFailure(read));
      ResponseHeader header = added.getHeader();
      if (added.getSucceeded()) {
        return new Entry(name, key, lease, header.getRevision(), true, header);
      }
      KeyValue present = added.getResponses(0).getResponseRange().getKvs(0);
      long created = present.getCreateRevision();
      if (present.getValue().equals(value) || txn(ifCreated(key, created, put)).getSucceeded()) {
        return new Entry(name, key, lease, created, false, header);
      }
    }
  }

  /** Sets the value of an entry. The transaction fails if the key was deleted or created again. */
  TxnResponse change(ByteString key, long created, ByteString value, long lease) {
    return txn(ifCreated(key, created, put(key, value, lease)));
  }

  /** Removes an entry. The transaction fails if the key was deleted or created again. */
  TxnResponse remove(ByteString key, long created) {
    return txn(ifCreated(key, created, delete(key)));
  }

  ResponseHeader remove(ByteString key) {
    return join(keys.delete(DeleteRangeRequest.newBuilder().setKey(key).build())).header();
  }

  /**
   * Removes an entry only if an older entry exists, so that no client loses a lock that it holds.
   */
  void removeUnlessFirst(Entry entry) {
    RangeRequest.Builder queue = queue(entry.name());
    var noneOlder =
        createdAt(queue.getKey(), entry.created() - 1)
            .setRangeEnd(queue.getRangeEnd())
            .setResult(Compare.CompareResult.GREATER);
    var removal =
        RequestOp.newBuilder()
            .setRequestTxn(ifCreated(entry.key(), entry.created(), delete(entry.key())));
    var _ = txn(TxnRequest.newBuilder().addCompare(noneOlder).addFailure(removal));
  }

  /** Reads the oldest entry of a queue linearizably. */
  RangeResponse first(ByteString name) {
    return range(queue(name).setSortOrder(SortOrder.ASCEND));
  }

  /** Reads the key that directly precedes an entry, from this member's state. */
  RangeResponse predecessor(Entry entry) {
    return range(
        queue(entry.name())
            .setSortOrder(SortOrder.DESCEND)
            .setMaxCreateRevision(entry.created() - 1)
            .setKeysOnly(true)
            .setSerializable(true));
  }

  /** Whether this member's state, which must have reached the entry's revision, still has it. */
  boolean exists(Entry entry) {
    return range(
            RangeRequest.newBuilder().setKey(entry.key()).setKeysOnly(true).setSerializable(true))
        .getKvsList()
        .stream()
        .anyMatch(entry::is);
  }

  static KeyRange rangeOfQueue(ByteString name) {
    return new KeyRange(
        Optional.of(Key.bound(name.concat(SEPARATOR).toByteArray())),
        Optional.of(Key.bound(name.concat(AFTER_SEPARATOR).toByteArray())));
  }

  static KeyRange rangeOfEntry(ByteString key) {
    return KeyRange.of(Key.of(key.toByteArray()));
  }

  private static RangeRequest.Builder queue(ByteString name) {
    return RangeRequest.newBuilder()
        .setKey(name.concat(SEPARATOR))
        .setRangeEnd(name.concat(AFTER_SEPARATOR))
        .setSortTarget(SortTarget.CREATE)
        .setLimit(1);
  }

  private static Compare.Builder createdAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setCreateRevision(revision);
  }

  private static TxnRequest.Builder ifCreated(ByteString key, long revision, RequestOp then) {
    return TxnRequest.newBuilder().addCompare(createdAt(key, revision)).addSuccess(then);
  }

  private static RequestOp put(ByteString key, ByteString value, long lease) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
        .build();
  }

  private static RequestOp delete(ByteString key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
        .build();
  }

  private RangeResponse range(RangeRequest.Builder request) {
    return join(keys.range(request.build())).parse(RangeResponse.parser());
  }

  private TxnResponse txn(TxnRequest.Builder request) {
    return join(keys.txn(request.build(), Integer.MAX_VALUE)).parse(TxnResponse.parser());
  }

  private static <T> T join(CompletableFuture<T> answer) {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw EtcdErrors.of(e);
    }
  }
}
