/** The {@code /stream} WebSocket, on which the Java client sends many operations in each frame. */
@NullMarked
package sys.storage.raft.server.http.stream;

import org.jspecify.annotations.NullMarked;
