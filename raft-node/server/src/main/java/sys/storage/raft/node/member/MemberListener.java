package sys.storage.raft.node.member;

import java.util.List;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.node.storage.NodeStorage;
import sys.storage.raft.node.storage.WriteResult;

/**
 * Observes a member, for metrics, logs and tests. Each method is called on the lane that did the
 * work, and must return quickly.
 */
public interface MemberListener {

  /** Called when the member starts, before its first event. */
  default void started(RaftCore core, NodeStorage storage) {}

  /** The core has decided; its effects are not carried out yet. */
  void turned(List<Event> events, Effects effects);

  /**
   * Batches are durable; the core does not know it yet.
   *
   * @param nanos that the write and its fsync took
   */
  void written(List<PersistBatch> batches, WriteResult result, long nanos);
}
