/**
 * Implements the v3 protocol of etcd as gRPC services. The services share their state, log and
 * leader with the {@code /kv} HTTP API.
 */
@NullMarked
package sys.storage.raft.server.etcd;

import org.jspecify.annotations.NullMarked;
