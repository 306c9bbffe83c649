package sys.storage.raft.engine.state.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.auth.PermissionChecker.Use;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Leases;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LimitedGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * Checks that a caller has permission for everything that a command does. The check uses the users
 * and roles as of the command's position in the log.
 */
public final class CommandAuthorizer {

  private final PermissionChecker rights;
  private final Caller caller;
  private final Leases leases;

  private CommandAuthorizer(PermissionChecker rights, Caller caller, Leases leases) {
    this.rights = rights;
    this.caller = caller;
    this.leases = leases;
  }

  /** Checks a command of the etcd API. */
  static void check(MessageLite request, Caller caller, Keyspace keyspace) throws EtcdFailure {
    if (keyspace.rights().areChecked()) {
      new CommandAuthorizer(keyspace.rights(), caller, keyspace.leases()).check(request);
    }
  }

  /** Checks a transaction that only reads, and therefore concerns no lease. */
  static void checkReads(TxnRequest txn, Caller caller, PermissionChecker rights)
      throws EtcdFailure {
    if (rights.areChecked()) {
      try (var none = new Leases()) {
        new CommandAuthorizer(rights, caller, none).check(txn);
      }
    }
  }

  private void check(MessageLite request) throws EtcdFailure {
    switch (request) {
      case PutRequest put -> check(put);
      case DeleteRangeRequest deletion -> check(deletion);
      case TxnRequest txn -> check(txn);
      case LeaseGrantRequest _, LimitedGrantRequest _ -> rights.requireUser(caller);
      case LeaseRevokeRequest lease -> {
        rights.requireUser(caller);
        checkLease(lease.getID());
      }
      default -> rights.requireAdministrator(caller);
    }
  }

  private void check(PutRequest put) throws EtcdFailure {
    rights.require(Use.WRITE, caller, put.getKey(), ByteString.EMPTY);
    checkLease(put.getLease());
    if (put.getPrevKv()) {
      rights.require(Use.READ, caller, put.getKey(), ByteString.EMPTY);
    }
  }

  private void check(DeleteRangeRequest deletion) throws EtcdFailure {
    rights.require(Use.WRITE, caller, deletion.getKey(), deletion.getRangeEnd());
    if (deletion.getPrevKv()) {
      rights.require(Use.READ, caller, deletion.getKey(), deletion.getRangeEnd());
    }
  }

  /**
   * Checks both branches, because otherwise the outcome could reveal data that the caller is not
   * permitted to read.
   */
  private void check(TxnRequest txn) throws EtcdFailure {
    for (Compare compare : txn.getCompareList()) {
      rights.require(Use.READ, caller, compare.getKey(), compare.getRangeEnd());
    }
    for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
      for (RequestOp operation : branch) {
        switch (operation.getRequestCase()) {
          case REQUEST_RANGE -> {
            RangeRequest range = operation.getRequestRange();
            rights.require(Use.READ, caller, range.getKey(), range.getRangeEnd());
          }
          case REQUEST_PUT -> check(operation.getRequestPut());
          case REQUEST_DELETE_RANGE -> check(operation.getRequestDeleteRange());
          case REQUEST_TXN -> check(operation.getRequestTxn());
          case REQUEST_NOT_SET -> {}
        }
      }
    }
  }

  /** Requires write permission for all keys of a lease, because revoking it deletes them. */
  private void checkLease(long id) throws EtcdFailure {
    if (id != Leases.NONE) {
      rights.requireAll(Use.WRITE, caller, from -> leases.firstKey(id, from));
    }
  }

  /** Checks a command of the {@code /kv} API. Returns the rejection, or empty if it is allowed. */
  public static Optional<Outcome> refusal(Command command, Caller caller, Keyspace keyspace) {
    if (!keyspace.rights().areChecked()) {
      return Optional.empty();
    }
    var rights = new CommandAuthorizer(keyspace.rights(), caller, keyspace.leases());
    try {
      for (Condition condition : command.conditions()) {
        rights.check(Use.READ, condition.key());
      }
      for (Operation operation : command.operations()) {
        switch (operation) {
          case Operation.Put(Key key, var _) -> rights.check(Use.WRITE, key);
          case Operation.Delete(Key key) -> rights.check(Use.WRITE, key);
          case Operation.Get(Key key) -> rights.check(Use.READ, key);
          case Operation.Compact _ -> keyspace.rights().requireAdministrator(caller);
        }
      }
      return Optional.empty();
    } catch (EtcdFailure refused) {
      boolean isKnown = refused.reason() == Reason.PERMISSION_DENIED;
      return Optional.of(
          new Outcome.Rejected(
              keyspace.revision(),
              isKnown ? Outcome.Rejected.Reason.FORBIDDEN : Outcome.Rejected.Reason.UNAUTHENTICATED,
              isKnown
                  ? "user '%s' may not use all keys of the request".formatted(caller.user())
                  : "this cluster asks for a user with a password"));
    }
  }

  private void check(Use use, Key key) throws EtcdFailure {
    rights.require(use, caller, UnsafeByteOperations.unsafeWrap(key.bytes()), ByteString.EMPTY);
  }
}
