package sys.storage.raftcluster.operator.pass.observe;

import sys.storage.raft.client.admin.NodeStatus;

/**
 * A read replica.
 *
 * @param node the status that the replica reports
 */
public record ObservedReplica(ObservedPod pod, LookupResult<NodeStatus> node) {}
