/**
 * A cluster member's whole life, from an empty data directory to its removal. The event loop, the
 * log writer, command execution and snapshotting own no threads. Each runs on a {@linkplain
 * sys.storage.raft.engine.member.Lane lane}. A lane is a thread in a real member and runs on a
 * virtual clock in the simulator, so the simulator runs the same code.
 *
 * <p>Commands are committed in groups. While one round is being replicated, new commands wait for
 * the next, for at most five milliseconds, and then share one disk write and one message per peer.
 * After a round, the loop waits briefly for the clients that it has just answered. Linearizable
 * reads form rounds too. The disk has its own lane, so that a member with a hung disk still
 * receives messages.
 */
@NullMarked
package sys.storage.raft.engine.member;

import org.jspecify.annotations.NullMarked;
