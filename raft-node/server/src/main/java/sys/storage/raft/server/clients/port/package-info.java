/** What the ports of a member have in common. */
@NullMarked
package sys.storage.raft.server.clients.port;

import org.jspecify.annotations.NullMarked;
