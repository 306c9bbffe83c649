/**
 * Divides the memory of a member, and counts what requests and connections use. {@link
 * sys.storage.raft.engine.resources.memory.MemoryAccount} is the entry point.
 *
 * <p>All ports follow one rule: code that waits, for a client, a peer or more memory, holds only
 * data that the account has counted. Data that waits for a slow reader or sender is held in a
 * {@link sys.storage.raft.engine.resources.memory.Spool}, which moves it to a temporary file if
 * memory is short.
 *
 * <p>A request is spooled while it arrives, and parsed once its memory is reserved. A large
 * response is encoded from a pinned revision into a spool at full speed, and sent from there at the
 * client's pace. Watches of the same large revision share a spool. A follower counts a forwarded
 * write until it has executed it, so a lagging follower accepts fewer large writes.
 */
@NullMarked
package sys.storage.raft.engine.resources.memory;

import org.jspecify.annotations.NullMarked;
