/** Compares the members' clocks, and derives the time by which credentials are judged. */
@NullMarked
package sys.storage.raft.server.peers.clock;

import org.jspecify.annotations.NullMarked;
