/**
 * Runs HTTP on Jetty: the listening ports, their threads and TLS, the protection against slow
 * clients, and the clients that call other nodes. This package builds on {@code
 * sys.storage.raft.node.http}. Among the routes, only those that stream and those that extend
 * {@link FastPathHandler} need to use this package directly.
 *
 * <p>The etcd API has a separate server, because gRPC needs Netty to be fast.
 */
@NullMarked
package sys.storage.raft.node.jetty;

import org.jspecify.annotations.NullMarked;
