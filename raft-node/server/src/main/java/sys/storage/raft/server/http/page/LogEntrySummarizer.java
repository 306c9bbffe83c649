package sys.storage.raft.server.http.page;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.core.configuration.ConfigurationEntry;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;
import sys.storage.raft.etcd.api.LimitedGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.SetQuotaRequest;
import sys.storage.raft.etcd.api.TxnRequest;

/** Summarizes log entries for display. */
final class LogEntrySummarizer {

  /** Longer keys and values are truncated, because the page has no room for them. */
  private static final int MAX_SHOWN_CHARACTERS = 64;

  private static final int MAX_CHARACTER_BYTES = 4;

  private LogEntrySummarizer() {}

  static KeyScopedEntrySummary of(Entry entry) {
    return switch (entry.kind()) {
      case BLANK -> entry(entry, "blank");
      case FEATURE_LEVEL -> entry(entry, "feature-level");
      case CONFIGURATION -> {
        var configuration = ConfigurationEntry.decode(entry.payload()).configuration();
        yield new KeyScopedEntrySummary(
            new LogEntrySummary(
                entry.index(),
                entry.term(),
                "configuration",
                Optional.empty(),
                Optional.empty(),
                Optional.of(ConfigurationView.of(entry.index(), false, configuration))),
            Optional.empty());
      }
      case COMMAND -> command(entry);
    };
  }

  private static KeyScopedEntrySummary entry(Entry entry, String kind) {
    return new KeyScopedEntrySummary(
        new LogEntrySummary(
            entry.index(),
            entry.term(),
            kind,
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        Optional.empty());
  }

  private static KeyScopedEntrySummary entry(
      Entry entry, String kind, ByteString key, Optional<ByteString> value) {
    return new KeyScopedEntrySummary(
        new LogEntrySummary(
            entry.index(),
            entry.term(),
            kind,
            Optional.of(text(key)),
            value.map(LogEntrySummarizer::text),
            Optional.empty()),
        Optional.of(key));
  }

  /** Decodes the bytes as UTF-8. Invalid bytes appear as the replacement character. */
  private static String text(ByteString bytes) {
    int enough = (MAX_SHOWN_CHARACTERS + 1) * MAX_CHARACTER_BYTES;
    String text =
        bytes.substring(0, Math.min(bytes.size(), enough)).toString(StandardCharsets.UTF_8);
    return text.codePointCount(0, text.length()) <= MAX_SHOWN_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_SHOWN_CHARACTERS)) + "…";
  }

  private static KeyScopedEntrySummary command(Entry entry) {
    try {
      ByteBuffer command = CommandWithCaller.decode(entry.payload()).command();
      return EtcdCommand.isOne(command)
          ? etcd(entry, EtcdCommand.decode(command))
          : plain(entry, CommandCodec.decode(command));
    } catch (EtcdFailure | IllegalArgumentException e) {
      return entry(entry, "other"); // The state machine rejects this command too.
    }
  }

  private static KeyScopedEntrySummary etcd(Entry entry, MessageLite request) {
    return switch (request) {
      case PutRequest put -> entry(entry, "put", put.getKey(), Optional.of(put.getValue()));
      case DeleteRangeRequest one when one.getRangeEnd().isEmpty() ->
          entry(entry, "delete", one.getKey(), Optional.empty());
      case DeleteRangeRequest _ -> entry(entry, "delete");
      case TxnRequest _ -> entry(entry, "transaction");
      case CompactionRequest _ -> entry(entry, "compaction");
      case LeaseGrantRequest _,
          LimitedGrantRequest _,
          LeaseRevokeRequest _,
          LeaseSilenceRequest _ ->
          entry(entry, "lease");
      case SetQuotaRequest _ -> entry(entry, "other");
      default -> entry(entry, "users"); // An auth command, which may contain a password.
    };
  }

  private static KeyScopedEntrySummary plain(Entry entry, Command command) {
    if (command.operations().size() > 1) {
      return entry(entry, "transaction");
    }
    return switch (command.operations().getFirst()) {
      case Operation.Put(Key key, Value value) ->
          entry(entry, "put", bytes(key.bytes()), Optional.of(bytes(value.bytes())));
      case Operation.Delete(Key key) ->
          entry(entry, "delete", bytes(key.bytes()), Optional.empty());
      case Operation.Compact _ -> entry(entry, "compaction");
      case Operation.Get _ -> entry(entry, "other");
    };
  }

  private static ByteString bytes(byte[] shared) {
    return ByteString.copyFrom(shared, 0, Math.min(shared.length, Key.MAX_BYTES));
  }
}
