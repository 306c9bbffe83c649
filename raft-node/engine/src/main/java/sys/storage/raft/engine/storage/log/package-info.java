/**
 * The durable log: segment files, checksummed frames and recovery. Each fsync covers one frame.
 *
 * <p>A segment has 64 MiB, or less on a small volume. A frame holds the entries together with the
 * term, the vote and the commit index, so that a crash cannot separate them.
 */
@NullMarked
package sys.storage.raft.engine.storage.log;

import org.jspecify.annotations.NullMarked;
