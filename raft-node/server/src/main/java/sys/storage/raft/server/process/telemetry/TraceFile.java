package sys.storage.raft.server.process.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;

/**
 * Appends the protocol's steps to a file. Members on one machine can share the file. Each turn is
 * one write that precedes the turn's effects, so a cause always comes before its effect.
 */
public final class TraceFile implements MemberListener {

  private static final Logger log = LoggerFactory.getLogger(TraceFile.class);

  private final Path file;
  private final StringBuilder turn = new StringBuilder();
  private boolean failed;

  public TraceFile(Path file) {
    this.file = file;
  }

  @Override
  public void started(RaftCore core, NodeStorage storage) {
    log.warn("tracing to {}: the member is slower, and the file grows without limit", file);
    core.traceTo(line -> turn.append(line).append('\n'));
  }

  @Override
  public void turned(List<Event> events, Effects effects) {
    if (!failed && !turn.isEmpty()) {
      // Files.write would split a long turn into several writes.
      try (var out = new FileOutputStream(file.toFile(), true)) {
        out.write(turn.toString().getBytes(UTF_8));
      } catch (IOException e) {
        failed = true;
        log.error(
            "the trace ends here, because --trace-file cannot be written: {}", e.getMessage());
      }
    }
    turn.setLength(0);
  }

  @Override
  public void written(List<PersistBatch> batches, WriteResult result, long nanos) {}
}
