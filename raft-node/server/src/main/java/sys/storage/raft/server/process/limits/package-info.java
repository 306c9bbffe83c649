/** Fits a member's memory and threads into the limits of its cgroup. */
@NullMarked
package sys.storage.raft.server.process.limits;

import org.jspecify.annotations.NullMarked;
