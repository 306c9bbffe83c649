/**
 * Writes, receives and checks snapshot files, and reads them back in chunks. The state machine
 * defines the format of the body.
 */
@NullMarked
package sys.storage.raft.engine.storage.snapshot;

import org.jspecify.annotations.NullMarked;
