/**
 * Runs HTTP on Jetty: the listening ports, their threads and TLS, the protection against slow
 * clients, and the clients that call other nodes. This package builds on {@code
 * sys.storage.raft.node.http}. Only streaming routes and the fast path need to use it directly.
 *
 * <p>The etcd API has a separate server on Netty, because gRPC needs it for speed.
 */
@NullMarked
package sys.storage.raft.node.jetty;

import org.jspecify.annotations.NullMarked;
