/** Tests of a standby whose primary is an etcd. */
@NullMarked
package sys.storage.raft.engine.standby.etcd;

import org.jspecify.annotations.NullMarked;
