package sys.storage.raftcluster.operator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/** The data directory of one incarnation. */
final class Disk {

  final MemberId id;
  boolean blank = true;
  boolean removed;

  /** Whether the member has been told that its cluster was replaced. */
  boolean fenced;

  /** The cluster that it belongs to; empty while blank. */
  Optional<UUID> clusterId = Optional.empty();

  /** Its list outweighs the log. */
  boolean imposed;

  final List<String> violations = new ArrayList<>();

  /** Passes until a learner has caught up. */
  int lag;

  /** The version of the stored access to a primary. */
  Optional<String> access = Optional.empty();

  Configuration own = Configuration.EMPTY;
  long ownIndex;

  Disk(MemberId id) {
    this.id = id;
  }

  String state() {
    if (fenced) {
      return NodeStatus.FENCED;
    }
    return blank ? NodeStatus.BLANK : removed ? NodeStatus.REMOVED : NodeStatus.ACTIVE;
  }

  @Override
  public String toString() {
    return id.name() + (removed ? " removed" : blank ? " blank" : " lag " + lag);
  }
}
