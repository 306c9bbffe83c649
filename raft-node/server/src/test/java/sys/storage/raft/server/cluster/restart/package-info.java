/** What clients see of a planned restart. */
@NullMarked
package sys.storage.raft.server.cluster.restart;

import org.jspecify.annotations.NullMarked;
