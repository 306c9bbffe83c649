package sys.storage.raft.engine.state.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Ledger;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.state.auth.AccountChanges;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.auth.Tenants;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdChecks;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Leases;
import sys.storage.raft.engine.state.read.RangeSource;
import sys.storage.raft.etcd.api.AuthEnableResponse;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.CompactionResponse;
import sys.storage.raft.etcd.api.DeclareUserRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.DeleteRangeResponse;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrantResponse;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseRevokeResponse;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;
import sys.storage.raft.etcd.api.LimitedGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RemoveUserRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.ResponseOp;
import sys.storage.raft.etcd.api.SetQuotaRequest;
import sys.storage.raft.etcd.api.SetQuotaResponse;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;

/** Executes one etcd API command as one transaction: all checks run before any change. */
public final class EtcdExecutor {

  /** The most keys that one revocation deletes at lower levels. */
  private static final int FORMER_KEYS_PER_REVOCATION = 10_000;

  private static final int KEYS_PER_READ = 500;

  /** {@link EtcdCommandDataBudget} has already limited the size of a response. */
  private static final EtcdRangeEncoder.Limits RANGE_LIMITS =
      new EtcdRangeEncoder.Limits(Integer.MAX_VALUE, 4 << 20);

  private static final int BUFFER_BYTES = 256;

  private final Keyspace keyspace;
  private final int featureLevel;
  private boolean changed;

  /** The results of the ranges that name a revision, in the order of their operations. */
  private final Queue<ByteString> past = new ArrayDeque<>(0);

  /** The puts of a transaction have one revision, so they share this response. */
  private PutResponse plainPut = PutResponse.getDefaultInstance();

  private EtcdExecutor(Keyspace keyspace, int featureLevel) {
    this.keyspace = keyspace;
    this.featureLevel = featureLevel;
  }

  /** Executes a command, and returns the encoded reply. */
  public static byte[] execute(
      ByteBuffer command, Caller caller, Keyspace keyspace, int featureLevel) {
    try {
      var executor = new EtcdExecutor(keyspace, featureLevel);
      MessageLite request = EtcdCommand.decode(command);
      CommandAuthorizer.check(request, caller, keyspace);
      byte[] reply = executor.execute(request, caller);
      if (executor.changed) {
        keyspace.commit();
      }
      return reply;
    } catch (EtcdFailure refused) {
      return EtcdCommand.reply(refused);
    }
  }

  private byte[] execute(MessageLite request, Caller caller) throws EtcdFailure {
    return switch (request) {
      case PutRequest put -> {
        EtcdChecks.check(put);
        checkLease(put); // As in etcd, a single put reports a missing lease before a missing key.
        checkPut(put);
        EtcdQuotaCheck.check(put, keyspace);
        yield EtcdCommand.reply(put(put));
      }
      case DeleteRangeRequest deletion -> {
        EtcdCommandDataBudget.check(keyspace, featureLevel, size -> size.add(deletion));
        yield EtcdCommand.reply(delete(deletion));
      }
      case TxnRequest txn -> {
        EtcdChecks.checkCommitted(txn, featureLevel);
        List<Boolean> path = new ArrayList<>();
        choose(txn, path);
        EtcdCommandDataBudget.check(
            keyspace, featureLevel, size -> checkPath(txn, path.iterator(), size));
        EtcdQuotaCheck.check(txn, path.iterator(), keyspace);
        readPast(txn, path.iterator());
        yield EtcdCommand.reply(txn(txn, path.iterator()).toBuilder().setHeader(header()).build());
      }
      case CompactionRequest compaction -> EtcdCommand.reply(compact(compaction));
      case LeaseGrantRequest lease -> EtcdCommand.reply(grant(lease, Holder.NOBODY));
      case LimitedGrantRequest lease ->
          EtcdCommand.reply(grant(lease.getGrant(), admittedHolder(lease, caller)));
      case LeaseRevokeRequest lease -> EtcdCommand.reply(revoke(lease));
      case LeaseSilenceRequest news -> EtcdCommand.reply(record(news));
      case SetQuotaRequest quota -> change(tenants().after(quota));
      case DeclareUserRequest user -> change(tenants().after(user));
      case RemoveUserRequest user -> remove(user);
      default -> {
        Accounts accounts = AccountChanges.apply(request, keyspace.rights().accounts());
        keyspace.setRights(new PermissionChecker(accounts));
        // This type can stand in for the response to any auth change, because each of those
        // responses consists only of a header with the same protobuf field number.
        yield EtcdCommand.reply(AuthEnableResponse.newBuilder().setHeader(header()).build());
      }
    };
  }

  private Tenants tenants() throws EtcdFailure {
    if (Formerly.NO_TENANTS.holdsAt(featureLevel)) {
      throw new EtcdFailure(Reason.MALFORMED);
    }
    return new Tenants(keyspace.rights().accounts(), keyspace.quotas().limits());
  }

  /** A leak of leases must not outlast its user. Keys stay, and so do the leases that have any. */
  private byte[] remove(RemoveUserRequest user) throws EtcdFailure {
    Tenants remaining = tenants().after(user);
    if (!remaining.accounts().users().containsKey(user.getName())) {
      keyspace.leases().revokeUnused(Holder.ofUser(user.getName()));
    }
    return change(remaining);
  }

  private byte[] change(Tenants tenants) {
    keyspace.setRights(new PermissionChecker(tenants.accounts()));
    keyspace.setQuotas(tenants.quotas());
    return EtcdCommand.reply(SetQuotaResponse.newBuilder().setHeader(header()).build());
  }

  /** Returns the current revision, including this command's changes so far. */
  private long revision() {
    return keyspace.revision() + (changed ? 1 : 0);
  }

  private ResponseHeader header() {
    return EtcdRangeReader.header(EtcdRevisions.toEtcd(revision()));
  }

  // Checks.

  /** Appends to {@code path} the branch that this transaction and each nested one takes. */
  private void choose(TxnRequest txn, List<Boolean> path) throws EtcdFailure {
    boolean succeeds =
        EtcdComparisons.allHold(txn, RangeSource.of(keyspace, keyspace.revision()), featureLevel);
    path.add(succeeds);
    for (RequestOp operation : branch(txn, succeeds)) {
      if (operation.hasRequestTxn()) {
        choose(operation.getRequestTxn(), path);
      }
    }
  }

  private static List<RequestOp> branch(TxnRequest txn, boolean succeeds) {
    return succeeds ? txn.getSuccessList() : txn.getFailureList();
  }

  /** Checks the operations of the chosen branches. */
  private void checkPath(TxnRequest txn, Iterator<Boolean> path, EtcdCommandDataBudget size)
      throws EtcdFailure {
    for (RequestOp operation : branch(txn, path.next())) {
      switch (operation.getRequestCase()) {
        case REQUEST_PUT -> {
          checkPut(operation.getRequestPut());
          size.add(operation.getRequestPut());
        }
        case REQUEST_RANGE -> checkRange(operation.getRequestRange(), size);
        case REQUEST_DELETE_RANGE -> size.add(operation.getRequestDeleteRange());
        case REQUEST_TXN -> checkPath(operation.getRequestTxn(), path, size);
        case REQUEST_NOT_SET -> {}
      }
    }
  }

  private void checkPut(PutRequest put) throws EtcdFailure {
    checkLease(put);
    if ((put.getIgnoreValue() || put.getIgnoreLease()) && keyspace.get(key(put)).isEmpty()) {
      throw new EtcdFailure(Reason.KEY_NOT_FOUND);
    }
  }

  private void checkLease(PutRequest put) throws EtcdFailure {
    if (put.getLease() != Leases.NONE && !keyspace.leases().has(put.getLease())) {
      throw new EtcdFailure(Reason.LEASE_NOT_FOUND);
    }
  }

  private void checkRange(RangeRequest range, EtcdCommandDataBudget size) throws EtcdFailure {
    long revision = EtcdRevisions.fromEtcd(range.getRevision());
    if (range.getRevision() > 0 && revision > keyspace.revision()) {
      throw new EtcdFailure(Reason.FUTURE_REVISION);
    }
    if (range.getRevision() > 0 && revision < keyspace.oldestForAll()) {
      throw new EtcdFailure(Reason.COMPACTED);
    }
    size.add(range, range.getRevision() > 0 ? revision : keyspace.revision());
  }

  // Execution. Nothing is refused from here on.

  /** Reads past revisions before any write, because a large deletion may end their history. */
  private void readPast(TxnRequest txn, Iterator<Boolean> path) throws EtcdFailure {
    for (RequestOp operation : branch(txn, path.next())) {
      OptionalLong revision = EtcdRangeReader.revision(operation.getRequestRange());
      if (revision.isPresent()) {
        past.add(read(operation.getRequestRange(), revision.getAsLong()));
      } else if (operation.hasRequestTxn()) {
        readPast(operation.getRequestTxn(), path);
      }
    }
  }

  private TxnResponse txn(TxnRequest txn, Iterator<Boolean> path) throws EtcdFailure {
    boolean succeeded = path.next();
    var response =
        TxnResponse.newBuilder()
            .setHeader(ResponseHeader.getDefaultInstance())
            .setSucceeded(succeeded);
    for (RequestOp operation : branch(txn, succeeded)) {
      var part = ResponseOp.newBuilder();
      switch (operation.getRequestCase()) {
        case REQUEST_RANGE ->
            part.setUnknownFields(
                field(ResponseOp.RESPONSE_RANGE_FIELD_NUMBER, range(operation.getRequestRange())));
        case REQUEST_PUT -> part.setResponsePut(put(operation.getRequestPut()));
        case REQUEST_DELETE_RANGE ->
            part.setUnknownFields(
                field(
                    ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER,
                    delete(operation.getRequestDeleteRange())));
        case REQUEST_TXN -> part.setResponseTxn(txn(operation.getRequestTxn(), path));
        case REQUEST_NOT_SET -> {}
      }
      response.addResponses(part);
    }
    return response.build();
  }

  /**
   * Embeds a message that is already encoded. On the wire, an unknown field looks like the known
   * field with its number. The response therefore needs no object for each returned key.
   */
  private static UnknownFieldSet field(int number, ByteString message) {
    return UnknownFieldSet.newBuilder()
        .addField(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(message).build())
        .build();
  }

  private ByteString range(RangeRequest request) throws EtcdFailure {
    return RangeResponse.newBuilder()
        .setHeader(header())
        .build()
        .toByteString()
        .concat(request.getRevision() > 0 ? past.remove() : read(request, revision()));
  }

  private ByteString read(RangeRequest request, long revision) throws EtcdFailure {
    ByteString.Output bytes = ByteString.newOutput();
    try {
      EtcdRangeEncoder.encode(
          request,
          RangeSource.of(keyspace, revision),
          RANGE_LIMITS,
          CodedOutputStream.newInstance(bytes, BUFFER_BYTES));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteString();
  }

  private static Key key(PutRequest put) {
    return Key.of(put.getKey().toByteArray());
  }

  private PutResponse put(PutRequest put) {
    Key key = key(put);
    Optional<KeyValue> before =
        put.getPrevKv() || put.getIgnoreValue() || put.getIgnoreLease()
            ? keyspace.get(key)
            : Optional.empty();
    // An open-ended range deletion earlier in the transaction may have deleted the key.
    Value value =
        put.getIgnoreValue() && before.isPresent()
            ? before.get().value()
            : Value.of(put.getValue().toByteArray());
    long lease =
        put.getIgnoreLease() ? before.map(KeyValue::lease).orElse(Leases.NONE) : put.getLease();
    var _ = keyspace.put(key, value, lease);
    changed = true;
    if (!plainPut.hasHeader()) {
      plainPut = PutResponse.newBuilder().setHeader(header()).build();
    }
    return put.getPrevKv() && before.isPresent()
        ? plainPut.toBuilder().setPrevKv(EtcdRangeReader.message(before.get())).build()
        : plainPut;
  }

  private ByteString delete(DeleteRangeRequest request) throws EtcdFailure {
    KeyRange range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd());
    var previous = new ByteArrayOutputStream();
    long deleted =
        keyspace.deleteRange(
            range,
            item -> {
              if (request.getPrevKv()) {
                // Messages that follow each other are merged, so this adds one item to the list.
                previous.writeBytes(
                    DeleteRangeResponse.newBuilder()
                        .addPrevKvs(EtcdRangeReader.message(item))
                        .build()
                        .toByteArray());
              }
            });
    changed |= deleted > 0;
    var counted = DeleteRangeResponse.newBuilder().setDeleted(deleted).setHeader(header()).build();
    return counted.toByteString().concat(UnsafeByteOperations.unsafeWrap(previous.toByteArray()));
  }

  private CompactionResponse compact(CompactionRequest request) throws EtcdFailure {
    long revision = EtcdRevisions.fromEtcd(request.getRevision());
    if (revision > keyspace.revision()) {
      throw new EtcdFailure(Reason.FUTURE_REVISION);
    }
    long compacted = keyspace.compactor().compacted();
    if (revision < compacted || (revision > 0 && revision == compacted)) {
      throw new EtcdFailure(Reason.COMPACTED);
    }
    keyspace.compactor().compact(revision);
    return CompactionResponse.newBuilder().setHeader(header()).build();
  }

  /** Applies rule 47 in docs/internals/protocol.md. */
  private Holder admittedHolder(LimitedGrantRequest request, Caller caller) throws EtcdFailure {
    if (Formerly.NO_HOLDERS.holdsAt(featureLevel)) {
      throw new EtcdFailure(Reason.MALFORMED);
    }
    Holder holder = keyspace.rights().accounts().holder(caller, request.getAddress());
    Ledger leases = keyspace.leases().holders();
    long most = request.getMostLeases();
    if (!leases.admits(most, holder, 1)) {
      throw new EtcdFailure(
          Reason.TOO_MANY_LEASES, Limit.LEASES.refusal(holder, leases.heldBy(holder), most));
    }
    return holder.interned();
  }

  private LeaseGrantResponse grant(LeaseGrantRequest request, Holder holder) throws EtcdFailure {
    if (request.getID() == Leases.NONE || keyspace.leases().has(request.getID())) {
      throw new EtcdFailure(Reason.LEASE_EXISTS);
    }
    keyspace.leases().grant(request.getID(), new Leases.Lease(request.getTTL(), holder));
    return LeaseGrantResponse.newBuilder()
        .setHeader(header())
        .setID(request.getID())
        .setTTL(request.getTTL())
        .build();
  }

  private LeaseRevokeResponse record(LeaseSilenceRequest news) throws EtcdFailure {
    if (Formerly.NO_LEASE_SILENCE.holdsAt(featureLevel)) {
      throw new EtcdFailure(Reason.MALFORMED);
    }
    keyspace.leases().silence().record(news, keyspace.leases().ids());
    return LeaseRevokeResponse.getDefaultInstance();
  }

  private LeaseRevokeResponse revoke(LeaseRevokeRequest request) throws EtcdFailure {
    long id = request.getID();
    if (!keyspace.leases().has(id)) {
      throw new EtcdFailure(Reason.LEASE_NOT_FOUND);
    }
    if (Formerly.LIMITED_DELETIONS.holdsAt(featureLevel)) {
      deleteFirstKeysOf(id);
    } else {
      changed = keyspace.deleteKeysOf(id) > 0;
    }
    if (keyspace.leases().keysOf(id, 1).isEmpty()) {
      keyspace.leases().revoke(id);
    }
    return LeaseRevokeResponse.newBuilder().setHeader(header()).build();
  }

  /** Deletes as many keys of a lease as one revocation does at the lower feature levels. */
  private void deleteFirstKeysOf(long lease) {
    boolean whole = !Formerly.FEW_KEYS_PER_REVOCATION.holdsAt(featureLevel);
    int leastBytes = whole ? EtcdCommandDataBudget.MIN_DELETED_BYTES : 0;
    int bytes = 0;
    for (int keys = 0; whole || keys < FORMER_KEYS_PER_REVOCATION; keys += KEYS_PER_READ) {
      List<Key> next = keyspace.leases().keysOf(lease, KEYS_PER_READ);
      for (Key key : next) {
        bytes += Math.max(leastBytes, keyspace.get(key).map(KeyValue::bytes).orElse(0));
        if (bytes > EtcdCommandDataBudget.MAX_BYTES) {
          return;
        }
        changed |= keyspace.delete(key);
      }
      if (next.size() < KEYS_PER_READ) {
        return;
      }
    }
  }
}
