/** Tests of who may reach the ports. */
@NullMarked
package sys.storage.raft.node.entrance;

import org.jspecify.annotations.NullMarked;
