package sys.storage.harness.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;

/** Generates load through this project's stream API, with the Java client and a few connections. */
final class StreamLoad implements Generator {

  private static final int CLIENTS_A_CONNECTION = 64;
  private static final int SIGNIFICANT_DIGITS = 3;
  private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(5);
  private static final UUID NO_SESSION = new UUID(0, 0);

  private final Supplier<URI> leader;

  StreamLoad(Supplier<URI> leader) {
    this.leader = leader;
  }

  @Override
  public Sample run(Contender contender, Access access, int clients, Duration length)
      throws IOException, InterruptedException {
    // As in KvClient, the thread that reads a response also handles it.
    try (HttpClient http = HttpClient.newBuilder().executor(Runnable::run).build()) {
      var connections = new ArrayList<StreamClient>();
      try {
        for (int open = 0; open < clients; open += CLIENTS_A_CONNECTION) {
          connections.add(StreamClient.connect(http, leader.get(), CONNECTED_WITHIN));
        }
        Usage before = contender.store().usage();
        Histogram micros = measure(connections, access, clients, length);
        return Sample.of(contender, access, clients, length, micros, before);
      } finally {
        connections.forEach(StreamClient::close); // HttpClient.close would wait for them.
      }
    }
  }

  private static Histogram measure(
      List<StreamClient> connections, Access access, int clients, Duration length)
      throws IOException, InterruptedException {
    var micros = new ConcurrentHistogram(SIGNIFICANT_DIGITS);
    long endNanos = System.nanoTime() + length.toNanos();
    var ends = new ArrayList<CompletableFuture<Void>>();
    for (int client = 0; client < clients; client++) {
      var end = new CompletableFuture<Void>();
      ends.add(end);
      new Client(connections.get(client % connections.size()), access, endNanos, micros, end).ask();
    }
    try {
      for (CompletableFuture<Void> end : ends) {
        end.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("a stream failed during the measurement", e.getCause());
    }
    return micros;
  }

  /** Sends one operation at a time. The thread that delivers a response sends the next request. */
  private record Client(
      StreamClient connection,
      Access access,
      long endNanos,
      Histogram micros,
      CompletableFuture<Void> end) {

    private static final byte[] KEY = Store.KEY.getBytes(UTF_8);
    private static final byte[] VALUE = Store.VALUE.getBytes(UTF_8);

    private void ask() {
      long askedNanos = System.nanoTime();
      CompletableFuture<StreamReply> reply =
          connection.send(id ->
              switch (access) {
                case WRITE -> new StreamRequest.Put(id, NO_SESSION, 0, KEY, VALUE);
                case READ -> new StreamRequest.Get(id, Consistency.LINEARIZABLE, KEY);
                case LOCAL_READ -> new StreamRequest.Get(id, Consistency.LOCAL, KEY);
              });
      var _ = reply.whenComplete((answer, failure) -> goOn(askedNanos, answer, failure));
    }

    private void goOn(long askedNanos, @Nullable StreamReply answer, @Nullable Throwable failure) {
      long now = System.nanoTime();
      if (answer != null && answer.status() == StreamReply.Status.OK) {
        micros.recordValue((now - askedNanos) / 1_000);
      }
      if (failure != null) {
        end.completeExceptionally(failure);
      } else if (now < endNanos) {
        ask();
      } else {
        end.complete(null);
      }
    }
  }
}
