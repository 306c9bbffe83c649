package sys.storage.raft.server.http.jetty;

import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;
import sys.storage.raft.engine.resources.memory.ProcessLimits;

/**
 * Sizes the socket buffers of an HTTP port. Each request in progress holds a direct buffer of 8
 * KiB. If those buffers fill the pool, Jetty allocates and discards a buffer for each response.
 */
final class PortBuffers {

  /**
   * The first buffer for a response's headers; Jetty takes a larger one if necessary. The size
   * differs from that of the request buffers, because the pool scans all buffers of one size to
   * find a free one.
   */
  static final int RESPONSE_HEAD_BYTES = 4 << 10;

  static final int MAX_BUFFER_BYTES = 64 << 10;

  // The pool is small, because idle buffers use memory that could hold values.
  private static final long MAX_HEAP_BYTES = 2 << 20;
  private static final long MIN_DIRECT_BYTES = 2 << 20;
  private static final long MAX_DIRECT_BYTES = 8 << 20;

  /** The pools of all ports must fit into the 1/32 of the direct memory that is for receiving. */
  private static final int DIRECT_PART = 128;

  private PortBuffers() {}

  static ByteBufferPool pool(ProcessLimits limits) {
    long direct =
        Math.clamp(limits.directBytes() / DIRECT_PART, MIN_DIRECT_BYTES, MAX_DIRECT_BYTES);
    return new ArrayByteBufferPool(
        -1, -1, MAX_BUFFER_BYTES, Integer.MAX_VALUE, MAX_HEAP_BYTES, direct);
  }
}
