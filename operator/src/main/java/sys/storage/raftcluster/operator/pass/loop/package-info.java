/** The reconciliation loop, which runs observe, plan, act and report for each RaftCluster. */
@NullMarked
package sys.storage.raftcluster.operator.pass.loop;

import org.jspecify.annotations.NullMarked;
