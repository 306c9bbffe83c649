/**
 * The commands that copy backups between members and a backup store: {@code raft-node backup},
 * {@code raft-node send-backup} and {@code raft-node try-backup}. In addition, {@code raft-node
 * archive} archives the log, and {@code raft-node read-backup} reads a key from a backup. All
 * commands run as separate processes, never inside a member.
 */
@NullMarked
package sys.storage.raft.backup;

import org.jspecify.annotations.NullMarked;
