/** The durable log: segment files, checksummed frames and recovery. Each fsync covers one frame. */
@NullMarked
package sys.storage.raft.node.log;

import org.jspecify.annotations.NullMarked;
