/**
 * The few file operations that durability depends on. They are behind an interface, so that tests
 * can simulate lost writes, torn writes and I/O errors. This package knows nothing about logs or
 * snapshots.
 */
@NullMarked
package sys.storage.raft.disk;

import org.jspecify.annotations.NullMarked;
