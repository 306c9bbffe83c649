/**
 * A cluster member's whole life, from an empty data directory to its removal. The event loop, the
 * log writer, command execution and snapshotting own no threads. Each runs on a {@linkplain
 * sys.storage.raft.node.member.Lane lane}. A lane is a thread in a real member and runs on a
 * virtual clock in the simulator, so the simulator runs the same code.
 */
@NullMarked
package sys.storage.raft.node.member;

import org.jspecify.annotations.NullMarked;
