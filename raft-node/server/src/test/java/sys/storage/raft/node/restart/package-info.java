/** What clients see of a planned restart. */
@NullMarked
package sys.storage.raft.node.restart;

import org.jspecify.annotations.NullMarked;
