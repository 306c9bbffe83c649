package sys.storage.raft.engine.member;

import java.util.List;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;

/**
 * Observes a member, for metrics, logs and tests. Each method is called on the lane that did the
 * work, and must return quickly.
 */
public interface MemberListener {

  /** Called when the member starts, before its first event. */
  default void started(RaftCore core, NodeStorage storage) {}

  /** Called after the core has processed the events, before the effects are carried out. */
  void turned(List<Event> events, Effects effects);

  /**
   * Called after the batches have become durable, before the core is told.
   *
   * @param nanos the duration of the write and its fsync
   */
  void written(List<PersistBatch> batches, WriteResult result, long nanos);
}
