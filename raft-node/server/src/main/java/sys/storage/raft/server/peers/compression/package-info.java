/**
 * Compresses what a member sends to other members and to standby clusters.
 *
 * <p>Frames over 64 KiB are compressed for a member that supports feature level 11, and responses
 * over 8 KiB for a standby that accepts gzip. Backups are sent uncompressed. Compression is
 * repeated for each receiver, and never runs on the event loop. A receiver refuses a frame or a
 * page of the log that exceeds 16 MiB after decompression. The metrics of peer traffic count
 * compressed bytes.
 */
@NullMarked
package sys.storage.raft.server.peers.compression;

import org.jspecify.annotations.NullMarked;
