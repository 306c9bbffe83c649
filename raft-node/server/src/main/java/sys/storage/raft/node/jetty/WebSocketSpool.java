package sys.storage.raft.node.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Collects the parts of a WebSocket message. All but the first few bytes go to a temporary file, so
 * that a slow sender ties up little memory. Thread-safe, because a connection may close while
 * another thread is still appending.
 */
public final class WebSocketSpool implements AutoCloseable {

  private final Spool spool = new Spool(HttpPort.SPOOLS);
  private boolean closed;

  /** Returns the number of bytes collected so far. */
  public synchronized int bytes() {
    return (int) spool.remaining();
  }

  /**
   * @throws IOException when there is no room, or the connection has ended
   */
  public synchronized void add(ByteBuffer part) throws IOException {
    if (closed) {
      throw new IOException("the connection has ended");
    }
    spool.append(part);
  }

  /**
   * Removes and returns the collected message, so that the next one can be collected.
   *
   * @throws IOException if the message cannot be read back
   */
  public synchronized ByteBuffer take() throws IOException {
    ByteBuffer message = ByteBuffer.allocate(bytes());
    spool.read(message);
    spool.close();
    return message.flip();
  }

  /** Discards the collected bytes and rejects any further ones. */
  @Override
  public synchronized void close() {
    closed = true;
    spool.close();
  }
}
