@NullMarked
package sys.storage.raft.node.watch;

import org.jspecify.annotations.NullMarked;
