/**
 * Relays requests to the client ports of a leader that runs an earlier release, during a rolling
 * update. Such a leader does not take every request on its peer port. No request passes through
 * this package once the leader runs this release.
 */
@NullMarked
package sys.storage.raft.node.earlierrelease;

import org.jspecify.annotations.NullMarked;
