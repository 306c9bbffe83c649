/**
 * Carries messages between members, with one WebSocket per direction and many messages per frame.
 * Messages may be lost, duplicated or delayed, but are never altered. The protocol tolerates this.
 */
@NullMarked
package sys.storage.raft.node.transport;

import org.jspecify.annotations.NullMarked;
