/**
 * A member's process from start to shutdown. {@code NodeProcess} connects the engine to the ports,
 * as the settings ask, and closes them in order.
 */
@NullMarked
package sys.storage.raft.server.process;

import org.jspecify.annotations.NullMarked;
