package sys.storage.raft.server.process.settings;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;
import picocli.CommandLine;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;
import sys.storage.raft.server.testing.RandomLog;

/**
 * A member of {@link SettingsAndTheLogTest}, in a process of its own: it reads its settings as a
 * node does, executes a random log, and tells what came of it.
 */
final class LogReplay {

  private static final int ENTRIES = 4_000;
  private static final int ENTRIES_PER_LINE = 50;

  private LogReplay() {}

  /**
   * @param arguments the seed of the log, and after how many entries the member restarts
   */
  public static void main(String[] arguments) throws IOException {
    var settings = new NodeSettings();
    new CommandLine(settings).parseArgs();
    settings.check();
    MemberOptions options =
        MemberOptions.of(
                settings.electionTimeoutMillis,
                settings.snapshotInterval,
                settings.historyRevisions)
            .withSafetyMode(settings.safetyMode);
    var log = new RandomLog(Long.parseLong(arguments[0]));
    int life = Integer.parseInt(arguments[1]);
    var replies = new CRC32();
    var state = new KeyValueState(options.state());
    for (int index = 1; index <= ENTRIES; index++) {
      Entry entry = log.next(index, state.revision());
      replies.update(state.apply(List.of(entry)).getFirst().reply());
      if (index % ENTRIES_PER_LINE == 0) {
        System.out.printf(
            "%s: replies %s, state %s%n",
            Integer.toString(index),
            HexFormat.of().toHexDigits(replies.getValue()),
            HexFormat.of().toHexDigits(state.hash().hash()));
      }
      if (index % life == 0) {
        state = restarted(state, options);
      }
    }
    state.close();
  }

  private static KeyValueState restarted(KeyValueState state, MemberOptions options)
      throws IOException {
    var body = new ByteArrayOutputStream();
    SnapshotMetadata metadata;
    try (StateMachine.Capture capture = state.capture()) {
      metadata = capture.metadata();
      capture.writeTo(new DataOutputStream(body));
    }
    state.close();
    var next = new KeyValueState(options.state());
    try (var snapshot =
        new SnapshotInput(
            metadata, new DataInputStream(new ByteArrayInputStream(body.toByteArray())))) {
      next.restore(snapshot);
    }
    return next;
  }
}
