/**
 * Reads and writes etcd's data files: a saved snapshot, or {@code member/snap/db}. The readers
 * assume that any part of a file may be damaged.
 */
@NullMarked
package sys.storage.raft.engine.etcdfile;

import org.jspecify.annotations.NullMarked;
