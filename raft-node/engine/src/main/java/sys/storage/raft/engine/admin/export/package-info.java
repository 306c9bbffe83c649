/**
 * A member's side of backups. A member serves its newest snapshot for a backup, and its committed
 * log for the archive.
 */
@NullMarked
package sys.storage.raft.engine.admin.export;

import org.jspecify.annotations.NullMarked;
