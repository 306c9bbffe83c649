package sys.storage.harness.lab.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.Patience;

final class DelayingProxyTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration ROUND_TRIP = Duration.ofMillis(100);

  private final ServerSocket server;
  private final DelayingProxy proxy;

  DelayingProxyTest() throws IOException {
    server = new ServerSocket(0, 0, LOOPBACK);
    var address = new InetSocketAddress(LOOPBACK, server.getLocalPort());
    proxy = new DelayingProxy(LOOPBACK, ROUND_TRIP, () -> Optional.of(address));
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
    server.close();
  }

  @Test
  void aRequestAndItsResponseTakeOneRoundTrip() throws IOException {
    try (Socket client = connect(proxy);
        Socket accepted = server.accept()) {
      long startNanos = System.nanoTime();
      client.getOutputStream().write(7);
      accepted.getOutputStream().write(accepted.getInputStream().read());

      assertThat(client.getInputStream().read()).isEqualTo(7);
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isGreaterThanOrEqualTo(ROUND_TRIP);
    }
  }

  @Test
  void allBytesArriveInOrderBeforeTheEndOfTheStream() throws IOException {
    byte[] sent = new byte[1 << 20];
    new Random(1).nextBytes(sent);
    try (Socket client = connect(proxy)) {
      try (Socket accepted = server.accept()) {
        accepted.getOutputStream().write(sent);
      }

      assertThat(client.getInputStream().readAllBytes()).isEqualTo(sent);
    }
  }

  @Test
  void aCutEndsOpenConnections() throws IOException {
    try (Socket client = connect(proxy);
        Socket _ = server.accept()) {
      proxy.cut();

      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void newConnectionsPassOnlyAfterACutLinkIsRestored() throws IOException {
    proxy.cut();
    try (Socket client = connect(proxy)) {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
    proxy.restore();
    try (Socket client = connect(proxy);
        Socket accepted = server.accept()) {
      accepted.getOutputStream().write(7);

      assertThat(client.getInputStream().read()).isEqualTo(7);
    }
  }

  @Test
  void aConnectionIsClosedWhenThereIsNoServer() throws IOException {
    try (var lonely = new DelayingProxy(LOOPBACK, ROUND_TRIP, Optional::empty);
        Socket client = connect(lonely)) {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  private static Socket connect(DelayingProxy proxy) throws IOException {
    var socket = new Socket(proxy.endpoint().getHost(), proxy.endpoint().getPort());
    socket.setSoTimeout((int) Patience.stretched(Duration.ofSeconds(10)).toMillis());
    return socket;
  }
}
