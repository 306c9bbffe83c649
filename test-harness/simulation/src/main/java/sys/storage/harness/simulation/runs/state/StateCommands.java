package sys.storage.harness.simulation.runs.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.Outcome.Rejected.Reason;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** Generates client commands for the state machine, with an emphasis on past revisions. */
final class StateCommands {

  private static final String ROOT = "root";
  private static final String STRANGER = "stranger";
  private static final int KEYS = 5;
  private static final int LARGE_BYTES = 400;
  private static final int RECENT = 60;

  private final Draws draws;

  StateCommands(Draws draws) {
    this.draws = draws;
  }

  /**
   * A command as it is stored in the log.
   *
   * @param user the user who sends it; empty if the reply shows nothing about permissions
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Asked(byte[] command, String user) {

    /** Only the replies to writes in a session depend on the user. */
    boolean inSession() {
      return !user.isEmpty();
    }

    /** Whether the reply matches the permissions of the user who sent the command. */
    boolean mayHave(byte[] reply) {
      return user.isEmpty() || isForbidden(reply) == user.equals(STRANGER);
    }

    private static boolean isForbidden(byte[] reply) {
      return OutcomeCodec.decode(reply) instanceof Outcome.Rejected rejected
          && rejected.reason() == Reason.FORBIDDEN;
    }
  }

  private static Asked etcd(Kind kind, MessageLite request) {
    return new Asked(EtcdCommand.encode(kind, request), "");
  }

  /** Commands that enable authentication, with full access for root and none for a stranger. */
  List<Asked> users() {
    return List.of(
        etcd(Kind.USER_ADD, AuthUserAddRequest.newBuilder().setName(ROOT).build()),
        etcd(Kind.USER_ADD, AuthUserAddRequest.newBuilder().setName(STRANGER).build()),
        etcd(Kind.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(ROOT).build()),
        etcd(
            Kind.USER_GRANT_ROLE,
            AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build()),
        etcd(Kind.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance()));
  }

  Asked put() {
    return etcd(Kind.PUT, putRequest());
  }

  /** A transaction that writes so many different keys. */
  Asked puts(int count) {
    var txn = TxnRequest.newBuilder();
    for (int i = 0; i < count; i++) {
      var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("many" + i));
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }
    return etcd(Kind.TXN, txn.build());
  }

  Asked any(KeyValueState state) {
    long revision = state.revision();
    String user = draws.below(5) == 0 ? STRANGER : ROOT;
    Asked asked =
        switch (draws.below(8)) {
          case 0, 1 -> put();
          case 2 -> etcd(Kind.DELETE_RANGE, DeleteRangeRequest.newBuilder().setKey(key()).build());
          case 3, 4 -> etcd(Kind.TXN, putIfReadable(recent(revision)));
          case 5 ->
              etcd(
                  Kind.COMPACT,
                  CompactionRequest.newBuilder().setRevision(recent(revision)).build());
          default -> new Asked(CommandCodec.encode(once(revision)), user);
        };
    Caller caller = state.rights().accounts().caller(user);
    return new Asked(CommandWithCaller.encode(caller, asked.command()), asked.user());
  }

  private ByteString key() {
    return ByteString.copyFromUtf8("k" + draws.below(KEYS));
  }

  private long recent(long revision) {
    return Math.max(1, revision + 2 - draws.below(RECENT));
  }

  private PutRequest putRequest() {
    return PutRequest.newBuilder()
        .setKey(key())
        .setValue(ByteString.copyFrom(new byte[draws.below(LARGE_BYTES)]))
        .build();
  }

  private TxnRequest putIfReadable(long revision) {
    var past = RangeRequest.newBuilder().setKey(key()).setRevision(revision);
    return TxnRequest.newBuilder()
        .addSuccess(RequestOp.newBuilder().setRequestRange(past))
        .addSuccess(RequestOp.newBuilder().setRequestPut(putRequest()))
        .build();
  }

  /**
   * A write in a session. Sequence numbers come from a small range, so most writes are duplicates,
   * some of them from another user.
   */
  private Command once(long revision) {
    var session = new ClientSequence(new UUID(0, 1), 1 + revision % 1_000 / 10 + draws.below(3));
    var put = new Operation.Put(Key.of(key().toByteArray()), Value.of("v"));
    return new Command(Optional.of(session), List.of(), List.of(put));
  }
}
