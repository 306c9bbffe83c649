/** Gives applications their access to a cluster: RaftUsers, and the ConfigMap with the CA. */
@NullMarked
package sys.storage.raftcluster.operator.users;

import org.jspecify.annotations.NullMarked;
