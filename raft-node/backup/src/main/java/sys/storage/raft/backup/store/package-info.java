/** Where backups are kept: a volume, or a bucket of an S3-compatible store. */
@NullMarked
package sys.storage.raft.backup.store;

import org.jspecify.annotations.NullMarked;
