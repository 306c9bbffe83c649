/** Reads a state for an administrator: what fills it, what has changed, and how it was. */
@NullMarked
package sys.storage.raft.engine.admin.inspection;

import org.jspecify.annotations.NullMarked;
