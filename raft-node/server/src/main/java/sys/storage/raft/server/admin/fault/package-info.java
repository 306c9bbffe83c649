/**
 * Injects faults into messages and the disk, for demonstrations and tests. A member must be started
 * with fault injection enabled. Otherwise its messages never pass through this package.
 */
@NullMarked
package sys.storage.raft.server.admin.fault;

import org.jspecify.annotations.NullMarked;
