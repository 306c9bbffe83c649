@NullMarked
package sys.storage.raft.server.etcd.rpc;

import org.jspecify.annotations.NullMarked;
