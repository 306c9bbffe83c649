/**
 * Replication between clusters. The leader of a standby cluster reads the primary's committed log,
 * and proposes it to its own log. {@link sys.storage.raft.engine.standby.StandbyReplicator} is the
 * standby's side and {@link sys.storage.raft.engine.standby.CommittedLogReader} the primary's; the
 * simulator runs both.
 */
@NullMarked
package sys.storage.raft.engine.standby;

import org.jspecify.annotations.NullMarked;
