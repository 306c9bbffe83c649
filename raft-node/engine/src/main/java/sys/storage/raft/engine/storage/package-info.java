/**
 * A single interface to a member's durable state. This package updates the data directory, the log
 * and the snapshots in the order that crash safety requires.
 */
@NullMarked
package sys.storage.raft.engine.storage;

import org.jspecify.annotations.NullMarked;
