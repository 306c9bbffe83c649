@NullMarked
package sys.storage.raft.node.earlierrelease;

import org.jspecify.annotations.NullMarked;
