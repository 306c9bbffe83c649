package sys.storage.raft.server.http.jetty;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.ObjIntConsumer;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.RetainableByteBuffer;

/**
 * Sends a response body through one direct buffer, so that its bytes never enter the heap. The
 * route's thread waits for a slow client, so this class suits only the admin port.
 */
public final class DirectBodyWriter {

  private DirectBodyWriter() {}

  /**
   * Sends the body.
   *
   * @param source fills a buffer with the bytes at an offset of the body, and adds none at the end.
   *     If the source fails after the first bytes, the connection is closed
   */
  public static void write(Context ctx, int maxBytes, ObjIntConsumer<ByteBuffer> source)
      throws IOException {
    SpooledResponse.of(ctx).bypassSpool();
    ServletContextRequest request = ServletContextRequest.getServletContextRequest(ctx.req());
    RetainableByteBuffer pooled =
        request.getComponents().getByteBufferPool().acquire(PortBuffers.MAX_BUFFER_BYTES, true);
    ByteBuffer buffer = pooled.getByteBuffer();
    try {
      for (int sent = 0; sent < maxBytes; ) {
        source.accept(buffer.clear().limit(Math.min(buffer.capacity(), maxBytes - sent)), sent);
        if (!buffer.flip().hasRemaining()) {
          return;
        }
        sent += buffer.remaining();
        request.getHttpOutput().write(buffer);
      }
    } catch (RuntimeException e) {
      if (ctx.res().isCommitted()) {
        // The client would take a problem document for a part of the body.
        request.getConnectionMetaData().getConnection().getEndPoint().close(e);
      }
      throw e;
    } finally {
      pooled.release();
    }
  }
}
