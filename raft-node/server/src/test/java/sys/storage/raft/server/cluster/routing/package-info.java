/** Tests that a request has the same outcome, whichever member receives it. */
@NullMarked
package sys.storage.raft.server.cluster.routing;

import org.jspecify.annotations.NullMarked;
