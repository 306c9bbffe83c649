package sys.storage.raft.engine.state.execution;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.Outcome.Rejected.Reason;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.etcd.CommandAuthorizer;
import sys.storage.raft.engine.state.etcd.EtcdExecutor;
import sys.storage.raft.engine.state.execution.session.RecentSessions;
import sys.storage.raft.engine.state.execution.session.SessionTable;
import sys.storage.raft.engine.state.keyspace.Keyspace;

/** Executes the commands in log entries. A write with a client session is executed at most once. */
public final class DeduplicatingExecutor {

  private final SessionTable table;

  DeduplicatingExecutor(SessionTable table) {
    this.table = table;
  }

  /** Executes a command, and returns the encoded outcome. A retry gets the stored outcome. */
  byte[] execute(ByteBuffer payload, long clockMillis, Keyspace keyspace) {
    CommandWithCaller call;
    Command command;
    try {
      call =
          Formerly.NO_CALLERS.holdsAt(level())
              ? new CommandWithCaller(Caller.ANONYMOUS, CommandWithCaller.Origin.UNKNOWN, payload)
              : CommandWithCaller.decode(payload);
      if (!Formerly.NO_ETCD_COMMANDS.holdsAt(level()) && EtcdCommand.isOne(call.command())) {
        return EtcdExecutor.execute(call.command(), call.caller(), keyspace, level());
      }
      command = CommandCodec.decode(call.command());
    } catch (IllegalArgumentException malformed) {
      // The proposer should have caught this error. Rejecting the command here is safe, because
      // every member rejects it in the same way.
      return rejected(keyspace, Reason.MALFORMED, String.valueOf(malformed.getMessage()));
    }
    Optional<ClientSequence> session = command.session();
    if (session.isEmpty()) {
      return OutcomeCodec.encode(execute(command, call.caller(), keyspace));
    }
    // Permissions are checked before the session (rule 23 in docs/internals/protocol.md), for two
    // reasons. Only a user with permission may see a stored reply. And a denial must not be stored,
    // because a retry would then fail even after the permission is granted.
    Optional<Outcome> refusal =
        Formerly.SESSION_BEFORE_PERMISSION.holdsAt(level())
            ? Optional.empty()
            : CommandAuthorizer.refusal(command, call.caller(), keyspace);
    return refusal.isPresent()
        ? OutcomeCodec.encode(refusal.get())
        : executeOnce(command, call, session.get(), clockMillis, keyspace);
  }

  private static Outcome execute(Command command, Caller caller, Keyspace keyspace) {
    return CommandAuthorizer.refusal(command, caller, keyspace)
        .orElseGet(() -> CommandExecutor.execute(command, keyspace));
  }

  private byte[] executeOnce(
      Command command,
      CommandWithCaller call,
      ClientSequence session,
      long logTimeMillis,
      Keyspace keyspace) {
    Holder holder = keyspace.rights().accounts().holder(call.caller(), call.origin().address());
    var sender = new SessionTable.Sender(holder, call.origin().mostSessions());
    return switch (table.begin(session.clientId(), session.sequence(), sender, logTimeMillis)) {
      case SessionTable.Lookup.Replay(byte[] reply) -> reply;
      case SessionTable.Lookup.Forgotten(long oldestSequence) ->
          rejected(
              keyspace,
              Reason.SEQUENCE_TOO_OLD,
              String.format(
                  Locale.ROOT,
                  "whether command %d was executed is forgotten; remembered are those from %d on",
                  session.sequence(),
                  oldestSequence));
      case SessionTable.Lookup.Full(int clients, long waitMillis) ->
          rejected(
              keyspace,
              Reason.TOO_MANY_CLIENTS,
              String.format(
                  Locale.ROOT,
                  "%d clients wrote in the last minutes, and there is no room to remember one more for %d ms: keep the id of a client for all its writes",
                  clients,
                  waitMillis));
      case SessionTable.Lookup.Refused(String reason) ->
          rejected(keyspace, Reason.TOO_MANY_CLIENTS, reason);
      case SessionTable.Lookup.Execute() -> {
        byte[] reply = OutcomeCodec.encode(execute(command, call.caller(), keyspace));
        if (!readsOnly(command)) {
          table.record(session.clientId(), session.sequence(), sender, reply, logTimeMillis);
        }
        yield reply;
      }
    };
  }

  private static byte[] rejected(Keyspace keyspace, Reason reason, String text) {
    return OutcomeCodec.encode(new Outcome.Rejected(keyspace.revision(), reason, text));
  }

  /** A read-only command's reply is not stored, because repeating the command is harmless. */
  private static boolean readsOnly(Command command) {
    // A stream would take a tenth of the time in which a new member replays the log.
    for (Operation operation : command.operations()) {
      if (!(operation instanceof Operation.Get)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Raises the feature level.
   *
   * @throws IllegalStateException if this release does not support the level
   */
  void raiseLevel(int level) {
    table.raise(level);
  }

  public RecentSessions recent() {
    return table.recent();
  }

  public int level() {
    return table.level();
  }

  public void write(DataOutputStream out) throws IOException {
    table.writeTo(out);
  }

  void read(DataInputStream in) throws IOException {
    table.readFrom(in);
  }
}
