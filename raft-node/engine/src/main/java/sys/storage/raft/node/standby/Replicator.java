package sys.storage.raft.node.standby;

import sys.storage.raft.client.admin.StandbyStatus.Copying;

/** The work of a standby's leader, for either kind of primary. */
public sealed interface Replicator extends AutoCloseable permits StandbyReplicator, EtcdReplicator {

  /** Any thread may read the status. */
  Copying status();

  /** Abandons the transfers in progress. */
  @Override
  void close();
}
