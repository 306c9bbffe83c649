/** The data from which a web page draws a cluster. Members and the simulator both produce it. */
@NullMarked
package sys.storage.raft.engine.admin.display;

import org.jspecify.annotations.NullMarked;
