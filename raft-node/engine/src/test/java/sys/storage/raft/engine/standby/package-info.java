/** Tests of the replication between clusters. */
@NullMarked
package sys.storage.raft.engine.standby;

import org.jspecify.annotations.NullMarked;
