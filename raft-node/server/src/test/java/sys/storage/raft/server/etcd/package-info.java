@NullMarked
package sys.storage.raft.server.etcd;

import org.jspecify.annotations.NullMarked;
