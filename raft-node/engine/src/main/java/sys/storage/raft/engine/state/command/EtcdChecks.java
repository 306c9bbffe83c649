package sys.storage.raft.engine.state.command;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * Validates etcd API requests, independently of the store's contents. The member that receives a
 * request validates it. Each member that executes the request validates it again, because the log
 * may contain invalid requests.
 */
public final class EtcdChecks {

  /** The limit of {@link Formerly#SMALL_TRANSACTIONS}. */
  private static final int FORMER_MAX_OPERATIONS = 128;

  private EtcdChecks() {}

  public static void check(RangeRequest range) throws EtcdFailure {
    check(range, FeatureLevel.HIGHEST);
  }

  private static void check(RangeRequest range, int featureLevel) throws EtcdFailure {
    checkStart(range.getKey(), range.getRangeEnd(), featureLevel);
    if (range.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
        || range.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED) {
      throw new EtcdFailure(Reason.INVALID_SORT);
    }
  }

  public static void check(PutRequest put) throws EtcdFailure {
    checkKey(put.getKey(), Key.MAX_BYTES);
    if (put.getIgnoreValue() && !put.getValue().isEmpty()) {
      throw new EtcdFailure(Reason.VALUE_PROVIDED);
    }
    if (put.getIgnoreLease() && put.getLease() != 0) {
      throw new EtcdFailure(Reason.LEASE_PROVIDED);
    }
    if (put.getValue().size() > Value.MAX_BYTES) {
      throw new EtcdFailure(Reason.VALUE_TOO_LONG);
    }
  }

  public static void check(DeleteRangeRequest deletion) throws EtcdFailure {
    checkRange(deletion.getKey(), deletion.getRangeEnd(), FeatureLevel.HIGHEST);
  }

  /**
   * Rejects a permission with an empty key or an empty range. Only the member that receives the
   * request runs this check, because logs of older releases may contain such permissions.
   */
  public static void check(AuthRoleGrantPermissionRequest grant) throws EtcdFailure {
    ByteString key = grant.getPerm().getKey();
    ByteString end = grant.getPerm().getRangeEnd();
    boolean toTheEnd = end.size() == 1 && end.byteAt(0) == 0;
    if (grant.hasPerm()
        && (key.isEmpty()
            || !(end.isEmpty()
                || toTheEnd
                || ByteString.unsignedLexicographicalComparator().compare(key, end) < 0))) {
      throw new EtcdFailure(Reason.INVALID_AUTH_MANAGEMENT);
    }
  }

  /** Checks a key, or the two bounds of a range. */
  public static void checkRange(ByteString key, ByteString end, int featureLevel)
      throws EtcdFailure {
    checkStart(key, end, featureLevel);
    if (!end.isEmpty()) {
      checkKey(end, boundBytes(featureLevel));
    }
  }

  /** Leaves out the end, which in the log has always been checked only if the range is used. */
  private static void checkStart(ByteString key, ByteString end, int featureLevel)
      throws EtcdFailure {
    checkKey(key, end.isEmpty() ? Key.MAX_BYTES : boundBytes(featureLevel));
  }

  /** A page begins at the last key of the previous one, followed by a zero byte. */
  private static int boundBytes(int featureLevel) {
    return Key.MAX_BYTES + (Formerly.SHORT_BOUNDS.holdsAt(featureLevel) ? 0 : 1);
  }

  private static void checkKey(ByteString key, int maxBytes) throws EtcdFailure {
    if (key.isEmpty()) {
      throw new EtcdFailure(Reason.EMPTY_KEY);
    }
    if (key.size() > maxBytes) {
      throw new EtcdFailure(Reason.KEY_TOO_LONG);
    }
  }

  /** Checks a transaction from the log. No member's own limit applies, so all members agree. */
  public static void checkCommitted(TxnRequest txn, int featureLevel) throws EtcdFailure {
    boolean unlimited = !Formerly.SMALL_TRANSACTIONS.holdsAt(featureLevel);
    checkParts(txn, unlimited ? Integer.MAX_VALUE : FORMER_MAX_OPERATIONS, false, featureLevel);
    checkWrites(txn, UnaryOperator.identity());
  }

  /**
   * Checks a transaction from a client.
   *
   * @param maxOperations the most comparisons in a transaction, and operations in each branch. As
   *     in etcd, a nested transaction gets what the longest of those lists leaves
   */
  public static void check(TxnRequest txn, int maxOperations) throws EtcdFailure {
    checkParts(txn, maxOperations, true, FeatureLevel.HIGHEST);
    checkWrites(txn, UnaryOperator.identity());
    if (Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
        .anyMatch(RequestOp::hasRequestTxn)) {
      // One pass finds only the puts that follow a nested deletion.
      checkWrites(txn, List::reversed);
    }
  }

  /**
   * @param shared whether a nested transaction shares the limit with those around it
   */
  private static void checkParts(
      TxnRequest txn, int maxOperations, boolean shared, int featureLevel) throws EtcdFailure {
    int longest =
        Math.max(txn.getCompareCount(), Math.max(txn.getSuccessCount(), txn.getFailureCount()));
    if (longest > maxOperations) {
      throw new EtcdFailure(Reason.TOO_MANY_OPERATIONS);
    }
    for (Compare compare : txn.getCompareList()) {
      checkStart(compare.getKey(), compare.getRangeEnd(), featureLevel);
    }
    for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
      for (RequestOp operation : branch) {
        switch (operation.getRequestCase()) {
          case REQUEST_RANGE -> check(operation.getRequestRange(), featureLevel);
          case REQUEST_PUT -> check(operation.getRequestPut());
          case REQUEST_DELETE_RANGE ->
              checkStart(
                  operation.getRequestDeleteRange().getKey(),
                  operation.getRequestDeleteRange().getRangeEnd(),
                  featureLevel);
          case REQUEST_TXN ->
              checkParts(
                  operation.getRequestTxn(),
                  maxOperations - (shared ? longest : 0),
                  shared,
                  featureLevel);
          case REQUEST_NOT_SET -> throw new EtcdFailure(Reason.KEY_NOT_FOUND);
        }
      }
    }
  }

  private static void checkWrites(TxnRequest txn, UnaryOperator<List<RequestOp>> order)
      throws EtcdFailure {
    var _ = written(txn.getSuccessList(), order);
    var _ = written(txn.getFailureList(), order);
  }

  /** What the operations of one branch write. */
  private record Written(Set<ByteString> puts, DeletedRanges deletions) {
    private boolean deletes(ByteString key) {
      return deletions.covers(key);
    }
  }

  /**
   * Collects the writes of a branch, and fails if a key is written twice, because its version would
   * be ambiguous. The two branches of a nested transaction are mutually exclusive, so both may
   * write the same key.
   */
  private static Written written(List<RequestOp> branch, UnaryOperator<List<RequestOp>> order)
      throws EtcdFailure {
    var all = new Written(new HashSet<>(), new DeletedRanges());
    for (RequestOp operation : branch) {
      if (operation.hasRequestDeleteRange()) {
        all.deletions().add(operation.getRequestDeleteRange());
      }
    }
    for (RequestOp operation : order.apply(branch)) {
      if (operation.hasRequestTxn()) {
        TxnRequest inner = operation.getRequestTxn();
        Written success = written(inner.getSuccessList(), order);
        Written failure = written(inner.getFailureList(), order);
        for (ByteString put : success.puts()) {
          require(!all.deletes(put) && all.puts().add(put));
        }
        for (ByteString put : failure.puts()) {
          require(!all.deletes(put) && (all.puts().add(put) || success.puts().contains(put)));
        }
        all.deletions().addAll(success.deletions());
        all.deletions().addAll(failure.deletions());
      }
    }
    for (RequestOp operation : branch) {
      if (operation.hasRequestPut()) {
        ByteString key = operation.getRequestPut().getKey();
        require(!all.deletes(key) && all.puts().add(key));
      }
    }
    return all;
  }

  private static void require(boolean writtenOnce) throws EtcdFailure {
    if (!writtenOnce) {
      throw new EtcdFailure(Reason.DUPLICATE_KEY);
    }
  }

  static boolean writesValues(TxnRequest txn) {
    for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
      for (RequestOp operation : branch) {
        if (operation.hasRequestPut()
            || (operation.hasRequestTxn() && writesValues(operation.getRequestTxn()))) {
          return true;
        }
      }
    }
    return false;
  }
}
