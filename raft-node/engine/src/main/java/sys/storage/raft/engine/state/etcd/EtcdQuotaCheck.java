package sys.storage.raft.engine.state.etcd;

import java.util.Iterator;
import java.util.Optional;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.QuotaCheck;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** Puts the writes of an etcd API command through a {@link QuotaCheck}. */
final class EtcdQuotaCheck {
  private EtcdQuotaCheck() {}

  static void check(PutRequest put, Keyspace keyspace) throws EtcdFailure {
    if (!keyspace.quotas().isEmpty()) {
      var check = new QuotaCheck(keyspace);
      add(put, check);
      require(check);
    }
  }

  /** Checks the branches that the transaction and the nested ones take, as given by the path. */
  static void check(TxnRequest txn, Iterator<Boolean> path, Keyspace keyspace) throws EtcdFailure {
    if (!keyspace.quotas().isEmpty()) {
      var check = new QuotaCheck(keyspace);
      add(txn, path, check);
      require(check);
    }
  }

  private static void add(TxnRequest txn, Iterator<Boolean> path, QuotaCheck check)
      throws EtcdFailure {
    for (RequestOp operation : path.next() ? txn.getSuccessList() : txn.getFailureList()) {
      switch (operation.getRequestCase()) {
        case REQUEST_PUT -> add(operation.getRequestPut(), check);
        case REQUEST_DELETE_RANGE -> {
          DeleteRangeRequest deletion = operation.getRequestDeleteRange();
          check.delete(EtcdRangeReader.range(deletion.getKey(), deletion.getRangeEnd()));
        }
        case REQUEST_TXN -> add(operation.getRequestTxn(), path, check);
        case REQUEST_RANGE, REQUEST_NOT_SET -> {}
      }
    }
  }

  private static void add(PutRequest put, QuotaCheck check) {
    Key key = Key.of(put.getKey().toByteArray());
    if (put.getIgnoreValue()) {
      check.touch(key);
    } else {
      check.put(key, put.getValue().size());
    }
  }

  private static void require(QuotaCheck check) throws EtcdFailure {
    Optional<String> refusal = check.refusal();
    if (refusal.isPresent()) {
      throw new EtcdFailure(EtcdFailure.Reason.QUOTA_EXCEEDED, refusal.get());
    }
  }
}
