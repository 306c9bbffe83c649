package sys.storage.raft.server.http.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Spool;

/**
 * Collects the parts of a WebSocket message. The parts are spooled, so that a slow sender cannot
 * exhaust the memory. Thread-safe, because a connection may close while another thread is still
 * appending.
 */
public final class WebSocketSpool implements AutoCloseable {

  private final Spool spool;

  public WebSocketSpool(MemoryAccount account) {
    this.spool = account.newSpool();
  }

  /** Returns the number of bytes collected so far. */
  public synchronized int bytes() {
    return (int) spool.remaining();
  }

  /**
   * @throws IOException when there is no room, or the connection has ended
   */
  public synchronized void add(ByteBuffer part) throws IOException {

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
    spool.clear();
    return message.flip();
  }

  /** Discards the collected bytes and rejects any further ones. */
  @Override
  public synchronized void close() {

    spool.close();
  }
}
