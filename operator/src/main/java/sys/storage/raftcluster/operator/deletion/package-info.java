/** What the operator does when a RaftCluster or its namespace is deleted. */
@NullMarked
package sys.storage.raftcluster.operator.deletion;

import org.jspecify.annotations.NullMarked;
