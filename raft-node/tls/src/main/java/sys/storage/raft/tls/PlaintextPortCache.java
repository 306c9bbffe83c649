package sys.storage.raft.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;

/**
 * Caches which ports of other members do not speak TLS yet. Entries expire quickly, because a
 * member may restart with or without TLS at any time.
 */
final class PlaintextPortCache {

  private static final long KNOWN_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ConcurrentHashMap<String, Known> ports = new ConcurrentHashMap<>();

  private record Known(boolean plainText, long untilNanos) {
    private boolean holds() {
      return untilNanos - System.nanoTime() > 0;
    }
  }

  /** Creates a client engine for a connection to a host. */
  @FunctionalInterface
  interface Engines {
    SSLEngine to(String host, int port);
  }

  /**
   * Returns whether the port is known to speak only plain text. Blocks for at most one second.
   * Concurrent callers for the same port share the response to one probe.
   */
  boolean isPlainText(URI port, Engines engines) {
    return ports
        .compute(
            port.getAuthority(),
            (_, last) -> last != null && last.holds() ? last : ask(port, engines))
        .plainText();
  }

  private static Known ask(URI port, Engines engines) {
    try {
      var address = new InetSocketAddress(port.getHost(), port.getPort());
      boolean plainText =
          TlsSupportProbe.isAnsweredInPlainText(
              address, engines.to(port.getHost(), port.getPort()));
      return new Known(plainText, System.nanoTime() + KNOWN_NANOS);
    } catch (IOException e) {
      return new Known(false, System.nanoTime()); // Inconclusive, so expire at once.
    }
  }

  /**
   * Drops the cached result after a call to the port has failed, because the result may be wrong.
   */
  void forget(URI port) {
    ports.remove(port.getAuthority());
  }
}
