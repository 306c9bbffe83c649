/**
 * The steps of the commands that move a store from etcd, taken through the members' admin ports.
 */
@NullMarked
package sys.storage.raft.tools.move;

import org.jspecify.annotations.NullMarked;
