package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.Random;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** Random requests of the etcd API for a few keys, leases and revisions, many of them wrong. */
public final class EtcdRequests {

  private static final String[] KEYS = {"a", "ab", "abc", "b", "c", "d", "\0", "\u007f"};

  private final Random random;
  private final String prefix;
  private final ByteString toTheEnd;

  /** The newest revision that is known. */
  private long revision = 1;

  EtcdRequests(Random random) {
    this(random, "");
  }

  /** Creates requests that touch only the keys below a prefix. */
  public EtcdRequests(Random random, String prefix) {
    this.random = random;
    this.prefix = prefix;
    this.toTheEnd = ByteString.copyFromUtf8(prefix.isEmpty() ? "\0" : prefix + (char) 0xff);
  }

  public void seen(long newest) {
    revision = Math.max(revision, newest);
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  private ByteString key() {
    return oneIn(60)
        ? ByteString.EMPTY
        : ByteString.copyFromUtf8(prefix + KEYS[random.nextInt(KEYS.length)]);
  }

  private ByteString end() {
    return switch (random.nextInt(4)) {
      case 0 -> toTheEnd;
      case 1 -> key();
      default -> ByteString.EMPTY;
    };
  }

  private long lease() {
    return oneIn(3) ? 1 + random.nextInt(4) : 0;
  }

  private long revisionNearby() {
    return Math.max(0, revision - random.nextInt(12) + 2);
  }

  private long bound() {
    return oneIn(12) ? -1 : revisionNearby();
  }

  public MessageLite next() {
    return switch (random.nextInt(20)) {
      case 0, 1, 2, 3, 4, 5 -> put();
      case 6, 7 -> deletion();
      case 8, 9, 10, 11, 12 -> range();
      case 13, 14, 15, 16 -> oneIn(4) ? readOnlyTxn() : txn(2);
      case 17 -> LeaseGrantRequest.newBuilder().setID(1 + random.nextInt(4)).setTTL(1_000).build();
      case 18 ->
          oneIn(2)
              ? LeaseRevokeRequest.newBuilder().setID(1 + random.nextInt(4)).build()
              : LeaseTimeToLiveRequest.newBuilder()
                  .setID(1 + random.nextInt(4))
                  .setKeys(true)
                  .build();
      default ->
          oneIn(3)
              ? CompactionRequest.newBuilder().setRevision(revisionNearby() + 1).build()
              : range();
    };
  }

  private PutRequest put() {
    boolean ignoresValue = oneIn(12);
    boolean ignoresLease = oneIn(12);
    return PutRequest.newBuilder()
        .setKey(key())
        .setValue(
            ignoresValue && !oneIn(6)
                ? ByteString.EMPTY
                : ByteString.copyFromUtf8("v" + random.nextInt(20)))
        .setLease(ignoresLease && !oneIn(6) ? 0 : lease())
        .setPrevKv(oneIn(3))
        .setIgnoreValue(ignoresValue)
        .setIgnoreLease(ignoresLease)
        .build();
  }

  private DeleteRangeRequest deletion() {
    return DeleteRangeRequest.newBuilder()
        .setKey(key())
        .setRangeEnd(end())
        .setPrevKv(oneIn(3))
        .build();
  }

  /** A real etcd ends when a transaction deletes to the end of all keys and keeps one's value. */
  private DeleteRangeRequest deletionWithEnd() {
    DeleteRangeRequest deletion = deletion();
    return deletion.getRangeEnd().equals(toTheEnd)
        ? deletion.toBuilder().clearRangeEnd().build()
        : deletion;
  }

  private RangeRequest range() {
    var range = RangeRequest.newBuilder().setKey(key()).setRangeEnd(end());
    if (oneIn(3)) {
      range.setRevision(revisionNearby());
    }
    if (oneIn(3)) {
      range.setLimit(random.nextInt(6) - 1);
    }
    if (oneIn(2)) {
      // With up to twelve keys, etcd also keeps keys that compare as equal in ascending order.
      range.setSortOrderValue(random.nextInt(oneIn(40) ? 4 : 3));
      range.setSortTargetValue(random.nextInt(oneIn(40) ? 6 : 5));
      if (range.getSortOrderValue() == 0 && range.getLimit() > 0) {
        range.setSortOrder(RangeRequest.SortOrder.ASCEND); // etcd would apply the limit first.
      }
    }
    if (oneIn(6)) {
      range.setMinModRevision(bound());
    }
    if (oneIn(6)) {
      range.setMaxModRevision(bound());
    }
    if (oneIn(8)) {
      range.setMinCreateRevision(bound());
    }
    if (oneIn(8)) {
      range.setMaxCreateRevision(bound());
    }
    return range.setKeysOnly(oneIn(6)).setCountOnly(oneIn(8)).setSerializable(false).build();
  }

  private Compare compare() {
    var compare =
        Compare.newBuilder()
            .setKey(key())
            .setResultValue(random.nextInt(4))
            .setTargetValue(random.nextInt(5));
    if (oneIn(4)) {
      compare.setRangeEnd(end());
    }
    switch (compare.getTarget()) {
      case VERSION -> compare.setVersion(random.nextInt(3));
      case CREATE -> compare.setCreateRevision(oneIn(2) ? 0 : revisionNearby());
      case MOD -> compare.setModRevision(oneIn(2) ? 0 : revisionNearby());
      case VALUE -> compare.setValue(ByteString.copyFromUtf8("v" + random.nextInt(20)));
      case LEASE -> compare.setLease(lease());
      case UNRECOGNIZED -> throw new AssertionError();
    }
    return compare.build();
  }

  private TxnRequest txn(int depth) {
    var txn = TxnRequest.newBuilder();
    for (int i = random.nextInt(3); i > 0; i--) {
      txn.addCompare(compare());
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      txn.addSuccess(operation(depth));
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      txn.addFailure(operation(depth));
    }
    return txn.build();
  }

  private TxnRequest readOnlyTxn() {
    var txn = txn(0).toBuilder();
    txn.getSuccessBuilderList().forEach(operation -> operation.setRequestRange(range()));
    txn.getFailureBuilderList().forEach(operation -> operation.setRequestRange(range()));
    return txn.build();
  }

  private RequestOp operation(int depth) {
    var operation = RequestOp.newBuilder();
    return switch (random.nextInt(depth > 0 ? 8 : 7)) {
      case 0, 1, 2 -> operation.setRequestPut(put()).build();
      case 3 -> operation.setRequestDeleteRange(deletionWithEnd()).build();
      case 4, 5, 6 -> operation.setRequestRange(range()).build();
      default -> operation.setRequestTxn(txn(depth - 1)).build();
    };
  }
}
