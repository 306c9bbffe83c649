/** Tests of a standby whose primary is an etcd. */
@NullMarked
package sys.storage.raft.node.standby.etcd;

import org.jspecify.annotations.NullMarked;
