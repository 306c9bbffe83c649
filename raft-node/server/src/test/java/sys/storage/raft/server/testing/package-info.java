/** Clusters and clients that the tests of several packages share. */
@NullMarked
package sys.storage.raft.server.testing;

import org.jspecify.annotations.NullMarked;
