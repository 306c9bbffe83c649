package sys.storage.raft.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Detects whether a port speaks TLS, from the first byte of its response to a ClientHello. */
final class TlsSupportProbe {

  private static final int TIMEOUT_MILLIS = 500;

  /** The TLS record type with which a server rejects the handshake. */
  private static final int ALERT = 0x15;

  /** The TLS record type with which a server continues the handshake. */
  private static final int HANDSHAKE = 0x16;

  private TlsSupportProbe() {}

  /**
   * Sends a TLS ClientHello to the port. Blocks for at most one second.
   *
   * @param engine a client engine that has not started its handshake
   * @return whether the response is something other than TLS
   * @throws IOException when there is no response
   */
  static boolean isAnsweredInPlainText(InetSocketAddress port, SSLEngine engine)
      throws IOException {
    try (var socket = new Socket()) {
      socket.connect(port, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(write(engine));
      int first = socket.getInputStream().read();
      if (first < 0) {
        throw new IOException("%s closed the connection".formatted(port));
      }
      return first != ALERT && first != HANDSHAKE;
    }
  }

  private static byte[] write(SSLEngine engine) throws SSLException {
    engine.beginHandshake();
    ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), out);
    byte[] hello = new byte[out.flip().remaining()];
    out.get(hello);
    return hello;
  }
}
