package sys.storage.raft.client.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Runs a mutual TLS handshake in memory. Some limits of the JDK show only there, such as the length
 * of a chain and the size of a handshake message.
 */
final class TrialHandshake {

  private static final int BUFFER_BYTES = 128 << 10;
  private static final int MAX_STEPS = 1_000;

  private TrialHandshake() {}

  /**
   * Connects a client and a server that both use the context.
   *
   * @throws SSLException if either side refuses the other
   */
  static void run(SSLContext context) throws SSLException {
    SSLEngine client = context.createSSLEngine();
    SSLEngine server = context.createSSLEngine();
    client.setUseClientMode(true);
    server.setUseClientMode(false);
    server.setNeedClientAuth(true);
    client.beginHandshake();
    server.beginHandshake();
    ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    for (int steps = 0; steps < MAX_STEPS; steps++) {
      step(client, toClient, toServer);
      step(server, toServer, toClient);
      if (server.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
        return; // The server is the last to verify a certificate.
      }
    }
    throw new SSLException("the handshake does not finish");
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    switch (engine.getHandshakeStatus()) {
      case NEED_TASK -> engine.getDelegatedTask().run();
      case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
      case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
        engine.unwrap(in.flip(), ByteBuffer.allocate(in.remaining()));
        in.compact();
      }
      case FINISHED, NOT_HANDSHAKING -> {}
    }
  }
}
