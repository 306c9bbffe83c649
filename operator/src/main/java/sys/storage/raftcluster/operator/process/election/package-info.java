/** The lease that makes one operator the active one, and the epoch that it grants. */
@NullMarked
package sys.storage.raftcluster.operator.process.election;

import org.jspecify.annotations.NullMarked;
