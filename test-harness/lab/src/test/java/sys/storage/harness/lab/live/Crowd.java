package sys.storage.harness.lab.live;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Many clients at once, each with a connection of its own that it opens again, to any member, when
 * it breaks. They end when this is closed.
 */
final class Crowd implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 30_000;
  private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(1);

  /** What one client does with its connection, again and again. */
  interface Habit {
    void go(Socket socket, InputStream in) throws IOException, InterruptedException;
  }

  private final Habit habit;

  /** Looked up once for all: thousands at a time would be too much for the API server. */
  private final Thread lookup;

  private volatile List<URI> members = List.of();
  private final AtomicInteger connected = new AtomicInteger();
  private final AtomicLong done = new AtomicLong();
  private final Map<String, Long> failures = new ConcurrentHashMap<>();
  private final List<Thread> clients;
  private volatile boolean over;

  /**
   * @param members where the members that run serve clients
   */
  Crowd(int size, Supplier<List<URI>> members, Habit habit) {
    this.habit = habit;
    this.lookup = Thread.ofVirtual().name("lookup").start(() -> lookUp(members));
    this.clients =
        IntStream.range(0, size)
            .mapToObj(_ -> Thread.ofVirtual().name("client").start(this::live))
            .toList();
  }

  private void lookUp(Supplier<List<URI>> source) {
    while (!over) {
      try {
        members = source.get();
        Thread.sleep(LOOKUP_INTERVAL);
      } catch (KubernetesClientException _) {
        // The next look may find them.
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  /** How often a client has done what it does. */
  long done() {
    return done.get();
  }

  /** How many connections have ended with each error. */
  Map<String, Long> failures() {
    return Map.copyOf(failures);
  }

  int connected() {
    return connected.get();
  }

  private void live() {
    while (!over) {
      List<URI> choices = members;
      if (!choices.isEmpty()) {
        URI member = choices.get(ThreadLocalRandom.current().nextInt(choices.size()));
        try (var socket = new Socket()) {
          socket.setReceiveBufferSize(16_384);
          socket.setSoTimeout(TIMEOUT_MILLIS);
          socket.connect(new InetSocketAddress(member.getHost(), member.getPort()), TIMEOUT_MILLIS);
          stay(socket);
        } catch (IOException e) {
          // The member is gone or busy: another takes its place.
          failures.merge(String.valueOf(e.getMessage()), 1L, Long::sum);
        } catch (InterruptedException _) {
          return;
        }
      }
      try {
        Thread.sleep(Duration.ofMillis(200 + ThreadLocalRandom.current().nextInt(800)));
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  private void stay(Socket socket) throws IOException, InterruptedException {
    connected.incrementAndGet();
    try {
      var in = new BufferedInputStream(socket.getInputStream(), 2_048);
      while (!over) {
        habit.go(socket, in);
        done.incrementAndGet();
      }
    } finally {
      connected.decrementAndGet();
    }
  }

  static void send(Socket socket, String request) throws IOException {
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
  }

  /**
   * Reads the head of an answer.
   *
   * @return the length of its body
   * @throws IOException when it is no success
   */
  static int head(InputStream in) throws IOException {
    String status = line(in);
    if (!status.startsWith("HTTP/1.1 2")) {
      throw new IOException(status);
    }
    int length = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      if (line.regionMatches(true, 0, "Content-Length:", 0, 15)) {
        length = Integer.parseInt(line.substring(15).strip());
      }
    }
    return length;
  }

  static String line(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new IOException("the connection ended");
      }
      if (c != '\r') {
        line.append((char) c);
      }
    }
    return line.toString();
  }

  @Override
  public void close() {
    over = true;
    lookup.interrupt();
    clients.forEach(Thread::interrupt);
  }
}
