/** Decides which connections and requests may reach the routes of a port, before any login. */
@NullMarked
package sys.storage.raft.server.clients.entrance;

import org.jspecify.annotations.NullMarked;
