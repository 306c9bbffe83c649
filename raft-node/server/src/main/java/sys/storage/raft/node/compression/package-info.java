/** Compresses what a member sends to other members and to standby clusters. */
@NullMarked
package sys.storage.raft.node.compression;

import org.jspecify.annotations.NullMarked;
