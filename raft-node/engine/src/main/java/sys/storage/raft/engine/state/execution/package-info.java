/** Executes log entries, according to the role of the cluster and at most once for each client. */
@NullMarked
package sys.storage.raft.engine.state.execution;

import org.jspecify.annotations.NullMarked;
