/** The timer that the periodic checks of a member share, so that it wakes less often. */
@NullMarked
package sys.storage.raft.engine.resources.periodic;

import org.jspecify.annotations.NullMarked;
