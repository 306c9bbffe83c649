/**
 * Serves plain HTTP on the port of the etcd API: the gRPC methods as JSON, and etcd's version,
 * health and metrics endpoints. The services in other packages implement the methods.
 */
@NullMarked
package sys.storage.raft.server.etcd.gateway;

import org.jspecify.annotations.NullMarked;
