/** Tests of who may reach the ports. */
@NullMarked
package sys.storage.raft.server.clients.entrance;

import org.jspecify.annotations.NullMarked;
