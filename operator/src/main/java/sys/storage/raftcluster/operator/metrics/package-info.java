/** The metrics that the operator exports. */
@NullMarked
package sys.storage.raftcluster.operator.metrics;

import org.jspecify.annotations.NullMarked;
