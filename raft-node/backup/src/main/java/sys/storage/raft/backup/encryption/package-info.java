/** Encrypts backups and the archived log in the age format. */
@NullMarked
package sys.storage.raft.backup.encryption;

import org.jspecify.annotations.NullMarked;
