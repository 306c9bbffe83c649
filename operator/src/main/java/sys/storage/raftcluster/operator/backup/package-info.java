/** Takes backups on demand and on a schedule, and restores them into new clusters. */
@NullMarked
package sys.storage.raftcluster.operator.backup;

import org.jspecify.annotations.NullMarked;
