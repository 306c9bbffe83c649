/** What the ports of a member have in common. */
@NullMarked
package sys.storage.raft.node.port;

import org.jspecify.annotations.NullMarked;
