package sys.storage.raft.server.process.telemetry;

import java.util.List;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.member.SafetyViolations;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;

/**
 * Turns the member's events into metrics and log lines.
 *
 * @param listeners further listeners, to which every call is forwarded
 */
public record Telemetry(
    NodeMetrics metrics,
    RaftNoticeLogger log,
    SafetyViolations violations,
    List<MemberListener> listeners)
    implements MemberListener {

  public Telemetry(
      NodeMetrics metrics, SafetyViolations violations, List<MemberListener> listeners) {
    this(metrics, new RaftNoticeLogger(), violations, listeners);
  }

  @Override
  public void started(RaftCore core, NodeStorage storage) {
    for (MemberListener listener : listeners) {
      listener.started(core, storage);
    }
  }

  @Override
  public void turned(List<Event> events, Effects effects) {
    for (Notice notice : effects.notices()) {
      metrics.count(notice);
      log.write(notice);
      if (notice instanceof Notice.Violation(String text)) {
        violations.report(text);
      }
    }
    for (MemberListener listener : listeners) {
      listener.turned(events, effects);
    }
  }

  @Override
  public void written(List<PersistBatch> batches, WriteResult result, long nanos) {
    metrics.logWritten(nanos);
    for (MemberListener listener : listeners) {
      listener.written(batches, result, nanos);
    }
  }
}
