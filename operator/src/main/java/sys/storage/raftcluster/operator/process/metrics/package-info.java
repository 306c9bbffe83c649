/** The metrics that the operator exports. */
@NullMarked
package sys.storage.raftcluster.operator.process.metrics;

import org.jspecify.annotations.NullMarked;
