/** Reports what fills the store and who uses it. */
@NullMarked
package sys.storage.raft.node.usage;

import org.jspecify.annotations.NullMarked;
