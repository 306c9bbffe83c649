package sys.storage.harness.simulation.world.node;

import java.util.List;
import sys.storage.raft.core.CoreOptions;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.Restored;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;

/** Observes members without affecting them. A probe overrides only the events that it needs. */
public interface Probe {

  /** A core has been created, and has not taken a turn yet. */
  default void created(RaftCore core) {}

  /** A member is about to start with these options. */
  default void setUp(MemberId member, CoreOptions options) {}

  /**
   * A member has started.
   *
   * @param log entries that were found on the disk
   */
  default void started(MemberId member, Restored found, List<Entry> log, CoreStatus status) {}

  /**
   * The core has taken a turn. Its effects have not been carried out yet.
   *
   * @param events the events that the core received, in order
   */
  default void turned(
      MemberId member, List<Event> events, CoreStatus before, CoreStatus after, Effects effects) {}

  /** The batches are durable; the core does not know it yet. */
  default void written(MemberId member, List<PersistBatch> batches, List<Long> refusedSnapshots) {}

  /** A member's process has ended. Some of the unconfirmed batches may have become durable. */
  default void ended(MemberId member, List<PersistBatch> unconfirmed) {}

  /**
   * @param stateHash the hash of the state after the entry was applied
   */
  default void applied(MemberId member, Entry entry, byte[] reply, long stateHash) {}

  /** The state was replaced by that of a snapshot. */
  default void restored(MemberId member, SnapshotMetadata snapshot, long stateHash) {}

  /**
   * A process was started elsewhere from a copy of the member's disk.
   *
   * @param takesPart whether that process became a member
   */
  default void copied(MemberId member, boolean takesPart) {}

  /** The member has told a client that its command at this index will never take effect. */
  default void superseded(MemberId member, long index) {}

  /** The member's own snapshot is durable. */
  default void saved(MemberId member, SnapshotMetadata snapshot) {}
}
