/** Compares the members' clocks, and derives the time by which credentials are judged. */
@NullMarked
package sys.storage.raft.node.clock;

import org.jspecify.annotations.NullMarked;
