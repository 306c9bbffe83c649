package sys.storage.raft.node.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Streams a response body to the client. A short body is sent in one piece. A long body is sent in
 * parts, and writes block while the client is not reading, so little of it is buffered.
 */
final class ResponseBodyStream extends OutputStream implements GatewayHttpExchange.Listener {

  static final int PART_BYTES = 64 << 10;

  /**
   * How long a write waits for the connection to become writable again, for which the client must
   * read half of a part. After that time, the response is aborted.
   */
  private static final long PATIENCE_SECONDS = 30;

  private final GatewayHttpExchange exchange;
  private final String type;
  private final String[] headers;
  private final Semaphore changed = new Semaphore(0);
  private volatile boolean gone;
  private boolean begun;
  private ByteBuf part = Unpooled.buffer();

  /**
   * Creates the body of a 200 response.
   *
   * @param headers alternating header names and values
   */
  ResponseBodyStream(GatewayHttpExchange exchange, String type, String... headers) {
    this.exchange = exchange;
    this.type = type;
    this.headers = headers;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    part.writeBytes(bytes, from, length);
    if (part.readableBytes() >= PART_BYTES) {
      if (!begun) {
        begun = true;
        exchange.listen(this);
        exchange.begin(HttpResponseStatus.OK, type, headers);
      }
      exchange.send(part);
      part = Unpooled.buffer(PART_BYTES);
      awaitReady();
    }
  }

  private void awaitReady() throws IOException {
    try {
      while (!exchange.isReady()) {
        if (gone || !changed.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
          exchange.abandon();
          throw new IOException("the client is not reading the response");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  /** Sends the rest of the body, and completes the response. */
  void finish() {
    if (begun) {
      exchange.send(part);
      exchange.end();
    } else {
      exchange.answer(HttpResponseStatus.OK, type, part, headers);
    }
  }

  @Override
  public void onReady() {
    changed.release();
  }

  @Override
  public void onGone() {
    gone = true;
    changed.release();
  }
}
