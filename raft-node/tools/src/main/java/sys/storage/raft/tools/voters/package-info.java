/** Creates a cluster and changes its voters where no operator runs. */
@NullMarked
package sys.storage.raft.tools.voters;

import org.jspecify.annotations.NullMarked;
