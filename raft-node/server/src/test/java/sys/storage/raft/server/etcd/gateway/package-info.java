@NullMarked
package sys.storage.raft.server.etcd.gateway;

import org.jspecify.annotations.NullMarked;
