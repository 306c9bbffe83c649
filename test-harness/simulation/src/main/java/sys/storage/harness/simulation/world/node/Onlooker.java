package sys.storage.harness.simulation.world.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.simulation.world.timeline.EventHash;
import sys.storage.raft.core.CoreOptions;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.Restored;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.member.SafetyViolations;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;

/** Tells the invariants what a member does, for as long as its process lives. */
final class Onlooker implements MemberListener {

  private final MemberId member;
  private final CoreOptions options;
  private final Life life;
  private final Probe probe;
  private final EventHash hash;
  private final SafetyViolations violations;

  /** Batches that the core has handed out and that nothing has confirmed. */
  private final List<PersistBatch> unconfirmed = new ArrayList<>();

  private Optional<RaftCore> core = Optional.empty();
  private Optional<CoreStatus> status = Optional.empty();

  Onlooker(
      MemberId member,
      CoreOptions options,
      Life life,
      Probe probe,
      EventHash hash,
      SafetyViolations violations) {
    this.member = member;
    this.options = options;
    this.life = life;
    this.probe = probe;
    this.hash = hash;
    this.violations = violations;
  }

  /** The core's status after the last turn; empty until the process has joined a cluster. */
  Optional<CoreStatus> status() {
    return status;
  }

  @Override
  public void started(RaftCore begun, NodeStorage storage) {
    core = Optional.of(begun);
    CoreStatus first = begun.status();
    status = Optional.of(first);
    Restored restored = storage.restored();
    probe.created(begun);
    probe.setUp(member, options);
    probe.started(
        member,
        restored,
        restored.lastIndex() < restored.firstIndex()
            ? List.of()
            : storage.log().read(restored.firstIndex(), restored.lastIndex(), Long.MAX_VALUE),
        first);
  }

  @Override
  public void turned(List<Event> events, Effects effects) {
    CoreStatus before = status.orElseThrow();
    CoreStatus after = core.orElseThrow().status();
    status = Optional.of(after);
    hash.add(after.term() * 31 + after.commitIndex());
    hash.add(after.lastIndex() * 31 + after.durableIndex());
    effects.persist().ifPresent(unconfirmed::add);
    for (Notice notice : effects.notices()) {
      if (notice instanceof Notice.Violation(String text)) {
        violations.report(text);
      }
    }
    probe.turned(member, events, before, after, effects);
  }

  @Override
  public void written(List<PersistBatch> batches, WriteResult result, long nanos) {
    if (!life.isOver()) {
      unconfirmed.removeAll(batches);
      probe.written(
          member,
          batches,
          result.refused().stream().map(WriteResult.RefusedSnapshot::snapshotIndex).toList());
    }
  }

  /** Reports in a separate event, because the caller's future would swallow a violation. */
  void superseded(long index) {
    life.after(0, () -> probe.superseded(member, index));
  }

  void ended() {
    if (core.isPresent()) {
      probe.ended(member, unconfirmed);
    }
  }
}
