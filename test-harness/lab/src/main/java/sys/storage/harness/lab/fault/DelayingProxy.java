package sys.storage.harness.lab.fault;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A TCP proxy that behaves like a link between two regions: it is slow, and it can be cut. */
public final class DelayingProxy implements AutoCloseable {

  private static final int CHUNK_BYTES = 64 << 10;
  private static final int CHUNKS_IN_FLIGHT = 256;
  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

  private final ServerSocket listener;
  private final Duration roundTrip;
  private final Supplier<Optional<InetSocketAddress>> target;
  private final Set<Socket> sockets = new HashSet<>();
  private boolean cut;

  /** Data in transit. An empty chunk marks the end of the stream. */
  private record Chunk(ByteBuffer bytes, long dueNanos) {}

  /**
   * Listens on a free port. The proxy is thread-safe.
   *
   * @param address the only address on which the proxy listens
   * @param roundTrip the added round-trip time; half of it is added in each direction
   * @param target chooses the server for each connection; if it is empty, the connection is closed
   */
  public DelayingProxy(
      InetAddress address, Duration roundTrip, Supplier<Optional<InetSocketAddress>> target)
      throws IOException {
    this.listener = new ServerSocket(0, 0, address);
    this.roundTrip = roundTrip;
    this.target = target;
    start(this::accept);
  }

  /** {@code http://host:port} of the proxy. */
  public URI endpoint() {
    String host = listener.getInetAddress().getHostAddress();
    return URI.create(
        "http://%s:%d"
            .formatted(host.contains(":") ? "[" + host + "]" : host, listener.getLocalPort()));
  }

  /** Closes all connections, and closes new ones until {@link #restore}. */
  public synchronized void cut() {
    cut = true;
    sockets.forEach(DelayingProxy::discard);
  }

  public synchronized void restore() {
    cut = false;
  }

  @Override
  public void close() {
    discard(listener);
    cut();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        start(() -> serve(client));
      }
    } catch (IOException _) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client) {
    var server = new Socket();
    try (client;
        server) {
      Optional<InetSocketAddress> address = admit(client, server) ? target.get() : Optional.empty();
      if (address.isEmpty()) {
        return;
      }
      // The TCP handshake takes one round trip.
      Thread.sleep(roundTrip);
      server.connect(address.get(), CONNECT_TIMEOUT_MILLIS);
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      Thread responses = start(() -> relay(server, client));
      relay(client, server);
      responses.join();
    } catch (IOException | InterruptedException _) {
      // The client sees a closed connection, as it would on a real link.
    } finally {
      forget(client, server);
    }
  }

  private synchronized boolean admit(Socket client, Socket server) {
    sockets.addAll(List.of(client, server));
    return !cut;
  }

  private synchronized void forget(Socket client, Socket server) {
    sockets.removeAll(List.of(client, server));
  }

  /** Copies data in one direction. A separate thread reads, so that the delays do not add up. */
  private void relay(Socket from, Socket to) {
    var inFlight = new ArrayBlockingQueue<Chunk>(CHUNKS_IN_FLIGHT);
    Thread reader = start(() -> receive(from, inFlight));
    try {
      while (true) {
        Chunk chunk = inFlight.take();
        TimeUnit.NANOSECONDS.sleep(chunk.dueNanos() - System.nanoTime());
        if (!chunk.bytes().hasRemaining()) {
          to.shutdownOutput();
          return;
        }
        to.getOutputStream().write(chunk.bytes().array());
      }
    } catch (IOException | InterruptedException _) {
      discard(from);
      discard(to);
      reader.interrupt();
    }
  }

  private void receive(Socket from, BlockingQueue<Chunk> inFlight) {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      int count;
      do {
        count = read(from, buffer);
        inFlight.put(
            new Chunk(
                ByteBuffer.wrap(Arrays.copyOf(buffer, count)),
                System.nanoTime() + roundTrip.toNanos() / 2));
      } while (count > 0);
    } catch (InterruptedException _) {
      // The other end is gone.
    }
  }

  /** Returns 0 when the stream has ended or failed. */
  private static int read(Socket from, byte[] buffer) {
    try {
      return Math.max(0, from.getInputStream().read(buffer));
    } catch (IOException _) {
      return 0;
    }
  }

  /** Uses a platform thread. A virtual thread would queue behind the load's, and add delay. */
  private static Thread start(Runnable work) {
    return Thread.ofPlatform().daemon().name("proxy").start(work);
  }

  private static void discard(Closeable socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // Nothing more can be done with this socket.
    }
  }
}
