/** The gRPC client with which a member follows an etcd cluster, or compares itself with one. */
@NullMarked
package sys.storage.raft.etcdlink;

import org.jspecify.annotations.NullMarked;
