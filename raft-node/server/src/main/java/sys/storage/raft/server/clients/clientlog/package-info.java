/** Logs the clients that cause load or fail to log in, in the same form for all client ports. */
@NullMarked
package sys.storage.raft.server.clients.clientlog;

import org.jspecify.annotations.NullMarked;
