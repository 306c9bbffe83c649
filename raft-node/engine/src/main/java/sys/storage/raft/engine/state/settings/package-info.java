/** The settings and limits of the state. Those that affect results travel in the log. */
@NullMarked
package sys.storage.raft.engine.state.settings;

import org.jspecify.annotations.NullMarked;
