/**
 * The key-value API on port 8080. The routes turn HTTP requests into commands and reads, which run
 * on this member or are forwarded to the leader.
 */
@NullMarked
package sys.storage.raft.server.http.api;

import org.jspecify.annotations.NullMarked;
