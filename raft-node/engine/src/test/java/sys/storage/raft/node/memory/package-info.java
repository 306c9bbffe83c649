@NullMarked
package sys.storage.raft.node.memory;

import org.jspecify.annotations.NullMarked;
