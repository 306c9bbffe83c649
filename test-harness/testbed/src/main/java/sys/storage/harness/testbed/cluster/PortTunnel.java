package sys.storage.harness.testbed.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loopback port whose connections are forwarded to one port of a pod.
 *
 * <p>Each forwarded connection costs a TLS handshake with the API server. Fabric8's own listener
 * starts a handshake for every connection, and keeps connections that the client has closed. On a
 * busy machine, clients then time out and reconnect until the handshakes use all CPU time. This
 * listener limits concurrent handshakes, and skips connections whose client has given up.
 */
final class PortTunnel implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PortTunnel.class);

  private static final int BACKLOG = 1_024;
  private static final int EARLY_BYTES = 16 << 10;
  private static final int HANDSHAKE_SECONDS = 30;

  /** Opens a connection to the pod. */
  interface Forwarder {
    /**
     * Starts the handshake without waiting for it. The forwarder reads {@code fromClient} only
     * after a successful handshake, and closes it when the connection fails or ends.
     */
    Closeable open(ReadableByteChannel fromClient, WritableByteChannel toClient);
  }

  private final Forwarder forwarder;
  private final Semaphore handshakes;
  private final ServerSocketChannel server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Starts listening.
   *
   * @param handshakes one permit for each handshake that may be in progress
   */
  PortTunnel(Forwarder forwarder, Semaphore handshakes) throws IOException {
    this.forwarder = forwarder;
    this.handshakes = handshakes;
    this.server =
        ServerSocketChannel.open()
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
    threads.execute(this::accept);
  }

  int port() {
    return server.socket().getLocalPort();
  }

  boolean isOpen() {
    return server.isOpen();
  }

  /** Stops listening, and closes all connections. */
  @Override
  public void close() {
    // The interrupt closes the listening channel, and ends each connection's wait.
    threads.shutdownNow();
    threads.close();
  }

  private void accept() {
    try (server) {
      while (true) {
        SocketChannel client = server.accept();
        try {
          threads.execute(() -> serve(client));
        } catch (RejectedExecutionException closing) {
          client.close();
          return;
        }
      }
    } catch (IOException e) {
      log.debug("a port forward has stopped listening", e);
    }
  }

  private void serve(SocketChannel client) {
    try (client) {
      client.setOption(StandardSocketOptions.TCP_NODELAY, true);
      var input = new ClientInput(client);
      Closeable forward;
      handshakes.acquire();
      try {
        if (input.isAbandoned()) {
          return;
        }
        forward = forwarder.open(input, client);
        if (!input.awaitFirstRead()) {
          input.close();
        }
      } finally {
        handshakes.release();
      }
      try (forward) {
        input.ended.await();
      }
    } catch (IOException e) {
      log.debug("a forwarded connection failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The client's bytes. The forwarder's calls reveal when its handshake and connection end. */
  private static final class ClientInput implements ReadableByteChannel {

    private final SocketChannel client;
    private final ByteBuffer early = ByteBuffer.allocate(EARLY_BYTES);
    private final CountDownLatch firstRead = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    ClientInput(SocketChannel client) {
      this.client = client;
    }

    /** Buffers what the client has sent so far, because its close is visible only after that. */
    boolean isAbandoned() throws IOException {
      client.configureBlocking(false);
      int read;
      do {
        read = client.read(early);
      } while (read > 0);
      client.configureBlocking(true);
      early.flip();
      return read < 0;
    }

    boolean awaitFirstRead() throws InterruptedException {
      return firstRead.await(HANDSHAKE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
      firstRead.countDown();
      if (early.hasRemaining()) {
        int count = Math.min(early.remaining(), into.remaining());
        into.put(early.slice(early.position(), count));
        early.position(early.position() + count);
        return count;
      }
      int read = -1;
      try {
        read = client.read(into);
        return read;
      } finally {
        if (read < 0) {
          ended.countDown();
        }
      }
    }

    @Override
    public boolean isOpen() {
      return client.isOpen();
    }

    @Override
    public void close() throws IOException {
      firstRead.countDown();
      ended.countDown();
      client.close();
    }
  }
}
