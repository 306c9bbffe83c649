package sys.storage.raft.server.peers.transport;

import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;

/**
 * Sizes the buffers in which Jetty masks and reassembles frames. Jetty's default pool ends at 64
 * KiB, so each batch of large writes would allocate a buffer on both members.
 */
final class FrameBuffers {
  private static final int MAX_BUFFER_BYTES = 512 << 10;

  /** The limit for idle buffers, on the heap and again in direct memory. */
  private static final long MAX_IDLE_BYTES = 2 << 20;

  private FrameBuffers() {}

  static ByteBufferPool pool() {
    return new ArrayByteBufferPool.Quadratic(
        0, MAX_BUFFER_BYTES, Integer.MAX_VALUE, MAX_IDLE_BYTES, MAX_IDLE_BYTES);
  }
}
