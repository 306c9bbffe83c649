/**
 * A leader's view of one peer, and how it replicates to the peer: by probing, pipelining or
 * snapshot (etcd-io/raft, progress tracker). This package builds no messages.
 */
@NullMarked
package sys.storage.raft.core.replication;

import org.jspecify.annotations.NullMarked;
