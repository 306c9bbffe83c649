/**
 * Runs HTTP on Jetty: the listening ports, their threads and TLS, the protection against slow
 * clients, and the clients that call other nodes. This package builds on {@code
 * sys.storage.raft.server.http}. A route needs this package directly only if it streams its data or
 * extends {@link FastPathHandler}.
 *
 * <p>The etcd API has a separate server, because gRPC is fast only on Netty.
 */
@NullMarked
package sys.storage.raft.server.http.jetty;

import org.jspecify.annotations.NullMarked;
