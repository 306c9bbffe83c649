/** Clusters and clients that the tests of several packages share. */
@NullMarked
package sys.storage.raft.node.testing;

import org.jspecify.annotations.NullMarked;
