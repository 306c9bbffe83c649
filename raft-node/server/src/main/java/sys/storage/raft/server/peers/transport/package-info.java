/**
 * Carries messages between members, with one WebSocket per direction and many messages per frame.
 * Messages may be lost, duplicated or delayed, but are never altered. The protocol tolerates this.
 *
 * <p>Between members of 0.3.0 or later, data frames have no mask, which saves CPU time. A proxy
 * between members must therefore pass the bytes on without checking the frames.
 *
 * <p>A leader sends a snapshot at up to 64 MiB/s before compression, while heartbeats use another
 * connection. The chunks pass through the heap, because Jetty's WebSocket takes only buffers. The
 * transfer has no time limit, but starts over if the leader deletes the file: after two newer
 * snapshots, or after one if the volume is short of space.
 */
@NullMarked
package sys.storage.raft.server.peers.transport;

import org.jspecify.annotations.NullMarked;
