package sys.storage.raft.node.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** The first words of TLS: by the first byte of the answer a port shows what it speaks. */
final class ClientHello {

  private static final int TIMEOUT_MILLIS = 500;

  /** First byte of a refusal. */
  private static final int ALERT = 0x15;

  /** First byte of a server that goes on. */
  private static final int HANDSHAKE = 0x16;

  private ClientHello() {}

  /**
   * Blocks for a second at most.
   *
   * @param engine of a client that has said nothing yet
   * @return whether anything comes back that is no TLS
   * @throws IOException when nothing comes back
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
