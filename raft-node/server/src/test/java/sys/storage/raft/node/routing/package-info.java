/** Tests that a request has the same outcome, whichever member receives it. */
@NullMarked
package sys.storage.raft.node.routing;

import org.jspecify.annotations.NullMarked;
