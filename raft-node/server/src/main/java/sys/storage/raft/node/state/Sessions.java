package sys.storage.raft.node.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.CallerCommand;
import sys.storage.raft.node.state.command.Command;
import sys.storage.raft.node.state.command.Command.ClientSequence;
import sys.storage.raft.node.state.command.CommandCodec;
import sys.storage.raft.node.state.command.EtcdCommand;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.command.Operation;
import sys.storage.raft.node.state.command.OperationResult;
import sys.storage.raft.node.state.command.Outcome;
import sys.storage.raft.node.state.command.Outcome.Rejected.Reason;
import sys.storage.raft.node.state.command.OutcomeCodec;
import sys.storage.raft.node.state.session.SessionTable;

/** Executes the commands of entries, each at most once where its client has asked for that. */
final class Sessions {

  private final SessionTable table;

  Sessions(SessionTable table) {
    this.table = table;
  }

  /** The encoded outcome; a repetition gets that of the first execution. */
  byte[] execute(ByteBuffer payload, long clockMillis, Keyspace keyspace) {
    CallerCommand call;
    Command command;
    try {
      call =
          level() >= KeyValueState.LEVEL_OF_USERS
              ? CallerCommand.decode(payload)
              : new CallerCommand(Caller.ANONYMOUS, payload);
      if (level() >= KeyValueState.LEVEL_OF_ETCD && EtcdCommand.isOne(call.command())) {
        return EtcdExecutor.execute(call.command(), call.caller(), keyspace);
      }
      command = CommandCodec.decode(call.command());
    } catch (IllegalArgumentException malformed) {
      // On every member alike; whoever proposed it should have looked at it first.
      return rejected(keyspace, Reason.MALFORMED, String.valueOf(malformed.getMessage()));
    }
    Optional<ClientSequence> session = command.session();
    if (session.isEmpty()) {
      return OutcomeCodec.encode(execute(command, call.caller(), keyspace));
    }
    // The reply of a write is for those who may write, and a refusal for want of a right ends with
    // the want: it must not be the answer to a repetition.
    Optional<Outcome> refusal =
        level() >= Rules.LEVEL
            ? CommandRights.refusal(command, call.caller(), keyspace)
            : Optional.empty();
    return refusal.isPresent()
        ? OutcomeCodec.encode(refusal.get())
        : executeOnce(command, call.caller(), session.get(), clockMillis, keyspace);
  }

  private static Outcome execute(Command command, Caller caller, Keyspace keyspace) {
    return CommandRights.refusal(command, caller, keyspace)
        .orElseGet(() -> CommandExecutor.execute(command, keyspace));
  }

  private byte[] executeOnce(
      Command command,
      Caller caller,
      ClientSequence session,
      long logTimeMillis,
      Keyspace keyspace) {
    return switch (table.begin(session.clientId(), session.sequence(), logTimeMillis)) {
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
      case SessionTable.Lookup.Execute() -> {
        Outcome outcome = execute(command, caller, keyspace);
        if (!readsOnly(command)) {
          byte[] kept = OutcomeCodec.encode(withoutValues(outcome));
          table.record(session.clientId(), session.sequence(), kept, logTimeMillis);
        }
        yield OutcomeCodec.encode(outcome);
      }
    };
  }

  private static byte[] rejected(Keyspace keyspace, Reason reason, String text) {
    return OutcomeCodec.encode(new Outcome.Rejected(keyspace.revision(), reason, text));
  }

  /**
   * What a repetition is told. Values that were found would make the table, which is held in memory
   * and written at one go, as large as the store.
   */
  private static Outcome withoutValues(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done(long revision, List<OperationResult> results) ->
          new Outcome.Done(revision, results.stream().map(Sessions::withoutValue).toList());
      case Outcome.ConditionFailed(long revision, int condition, Optional<KeyValue> found) ->
          new Outcome.ConditionFailed(revision, condition, found.map(KeyValue::withoutValue));
      case Outcome.Rejected rejected -> rejected;
    };
  }

  private static OperationResult withoutValue(OperationResult result) {
    return result instanceof OperationResult.GetDone(Optional<KeyValue> found)
        ? new OperationResult.GetDone(found.map(KeyValue::withoutValue))
        : result;
  }

  /** Nothing can happen twice then, and the reply may be large. */
  private static boolean readsOnly(Command command) {
    return command.operations().stream().allMatch(Operation.Get.class::isInstance);
  }

  /**
   * Goes on by the rules of a feature level.
   *
   * @throws IllegalStateException when this program does not know them
   */
  void raiseLevel(int level) {
    table.raise(level);
  }

  int level() {
    return table.level();
  }

  void write(DataOutputStream out) throws IOException {
    table.writeTo(out);
  }

  void read(DataInputStream in) throws IOException {
    table.readFrom(in);
  }
}
