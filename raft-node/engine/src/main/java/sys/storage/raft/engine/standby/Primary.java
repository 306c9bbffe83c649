package sys.storage.raft.engine.standby;

import java.util.Optional;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.state.standby.lineage.Lineage;

/** The store that a member copies while its cluster is a standby. */
public sealed interface Primary {

  /** The endpoints and credentials, if this member has any that fit the kind of the store. */
  Optional<PrimaryAccess> access();

  /** Another RaftCluster. */
  record Cluster(Optional<PrimaryAccess> access) implements Primary {}

  /** An etcd. */
  record Etcd(Optional<PrimaryAccess> access) implements Primary {}

  /**
   * Decides the kind of the primary. The data overrules the stored endpoints, because a copy of
   * etcd must never be promoted by the rules for a RaftCluster.
   */
  static Primary of(Lineage lineage, Optional<PrimaryAccess> stored) {
    Optional<PrimaryAccess> toEtcd = stored.filter(PrimaryAccess::leadsToEtcd);
    return toEtcd.isPresent() || lineage.hasEtcdCopy() ? new Etcd(toEtcd) : new Cluster(stored);
  }
}
