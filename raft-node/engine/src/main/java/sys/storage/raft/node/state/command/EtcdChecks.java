package sys.storage.raft.node.state.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;

/**
 * Validates etcd API requests, independently of the store's contents. The member that receives a
 * request validates it. Each member that executes the request validates it again, because the log
 * may contain invalid requests.
 */
public final class EtcdChecks {

  /** The limit below {@link FeatureLevel#LARGE_TRANSACTIONS}. Old logs are replayed with it. */
  private static final int FORMER_MAX_OPERATIONS = 128;

  private EtcdChecks() {}

  public static void check(RangeRequest range) throws EtcdFailure {
    checkKey(range.getKey());
    if (range.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
        || range.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED) {
      throw new EtcdFailure(Reason.INVALID_SORT);
    }
  }

  public static void check(PutRequest put) throws EtcdFailure {
    checkKey(put.getKey());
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

  /** Whether a request writes a value that is too long for members of earlier releases. */
  public static boolean writesLongValue(MessageLite request) {
    return switch (request) {
      case PutRequest put -> put.getValue().size() > Value.MAX_BYTES_FOR_ALL;
      case TxnRequest txn ->
          Stream.of(txn.getSuccessList(), txn.getFailureList())
              .flatMap(List::stream)
              .map(part -> part.hasRequestTxn() ? part.getRequestTxn() : part.getRequestPut())
              .anyMatch(EtcdChecks::writesLongValue);
      default -> false;
    };
  }

  public static void check(DeleteRangeRequest deletion) throws EtcdFailure {
    checkKey(deletion.getKey());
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

  private static void checkKey(ByteString key) throws EtcdFailure {
    if (key.isEmpty()) {
      throw new EtcdFailure(Reason.EMPTY_KEY);
    }
    if (key.size() > Key.MAX_BYTES) {
      throw new EtcdFailure(Reason.KEY_TOO_LONG);
    }
  }

  /** Checks a transaction from the log. No member's own limit applies, so all members agree. */
  public static void checkCommitted(TxnRequest txn, int featureLevel) throws EtcdFailure {
    boolean unlimited = FeatureLevel.LARGE_TRANSACTIONS.isActiveAt(featureLevel);
    check(txn, unlimited ? Integer.MAX_VALUE : FORMER_MAX_OPERATIONS);
  }

  /**
   * @param maxOperations the most comparisons in a transaction, and operations in each branch
   */
  public static void check(TxnRequest txn, int maxOperations) throws EtcdFailure {
    checkParts(txn, maxOperations);
    var _ = written(txn.getSuccessList());
    var _ = written(txn.getFailureList());
  }

  private static void checkParts(TxnRequest txn, int maxOperations) throws EtcdFailure {
    if (txn.getCompareCount() > maxOperations
        || txn.getSuccessCount() > maxOperations
        || txn.getFailureCount() > maxOperations) {
      throw new EtcdFailure(Reason.TOO_MANY_OPERATIONS);
    }
    for (Compare compare : txn.getCompareList()) {
      checkKey(compare.getKey());
    }
    for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
      for (RequestOp operation : branch) {
        switch (operation.getRequestCase()) {
          case REQUEST_RANGE -> check(operation.getRequestRange());
          case REQUEST_PUT -> check(operation.getRequestPut());
          case REQUEST_DELETE_RANGE -> check(operation.getRequestDeleteRange());
          case REQUEST_TXN -> checkParts(operation.getRequestTxn(), maxOperations);
          case REQUEST_NOT_SET -> throw new EtcdFailure(Reason.KEY_NOT_FOUND);
        }
      }
    }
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
  private static Written written(List<RequestOp> branch) throws EtcdFailure {
    var all = new Written(new HashSet<>(), new DeletedRanges());
    for (RequestOp operation : branch) {
      if (operation.hasRequestDeleteRange()) {
        all.deletions().add(operation.getRequestDeleteRange());
      }
    }
    for (RequestOp operation : branch) {
      if (operation.hasRequestTxn()) {
        TxnRequest inner = operation.getRequestTxn();
        Written success = written(inner.getSuccessList());
        Written failure = written(inner.getFailureList());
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
