/**
 * Building blocks for the routes of the three HTTP ports: the table of paths, request bodies,
 * problem documents, request ids and logging, and the limits on memory and clients. This package
 * contains no routes. It does not depend on {@code sys.storage.raft.server.http.jetty}, which runs
 * the ports.
 */
@NullMarked
package sys.storage.raft.server.http;

import org.jspecify.annotations.NullMarked;
