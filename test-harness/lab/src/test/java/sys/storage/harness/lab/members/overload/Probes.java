package sys.storage.harness.lab.members.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.etcd.api.PutRequest;

/** Small puts by gRPC and by HTTP, and logins, at every member beside the load. None is retried. */
final class Probes implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final Duration DEADLINE = Duration.ofSeconds(15);

  /** No other request writes or deletes below this prefix. */
  private static final DataSet KEYS = new DataSet("probe/", 0, 1);

  private interface Probe {
    void send(Role role, String key) throws Exception;
  }

  /** Measured before the load begins: other programs may extend it, but the load may not. */
  private final Duration deadline = Patience.stretched(DEADLINE);

  private final Cluster cluster;
  private final ScheduledExecutorService timer =
      Executors.newScheduledThreadPool(3 * Role.values().length);

  /** Not virtual threads, because those of the load can occupy all carrier threads. */
  private final ExecutorService requests = Executors.newCachedThreadPool();

  private final AtomicInteger numbers = new AtomicInteger();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicLong slowestNanos = new AtomicLong();
  private volatile String slowest = "none";

  /** Until when, by {@link System#nanoTime}, the puts that begin at a member may fail. */
  private final Map<Role, Long> excused = new ConcurrentHashMap<>();

  Probes(Cluster cluster) {
    this.cluster = cluster;
    for (Role role : Role.values()) {
      repeat(role, "gRPC", this::byGrpc);
      repeat(role, "HTTP", this::byHttp);
      if (cluster.hasUsers()) {
        repeat(role, "a login", (member, _) -> Users.logInAsRoot(cluster.channel(member)));
      }
    }
  }

  private void repeat(Role role, String protocol, Probe request) {
    var _ =
        timer.scheduleWithFixedDelay(
            () -> probe(role, protocol, request), 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void byGrpc(Role role, String key) {

    var _ =
        cluster
            .kv(role)
            .put(
                PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(DataSet.value(1))
                    .build());
    acknowledged.add(key);
  }

  private void byHttp(Role role, String key) throws IOException, InterruptedException {
    try (Client client = cluster.client(role, Client.Manner.PLAIN)) {
      Reply reply = client.http("PUT", "/kv/" + key, "{\"value\":\"v\"}");
      if (!reply.isSuccess()) {
        throw new IOException(reply.status() + " " + reply.detail());
      }
      acknowledged.add(key);
    }
  }

  private void probe(Role role, String protocol, Probe request) {
    String key = KEYS.key(numbers.incrementAndGet());
    long begun = System.nanoTime();
    Future<Boolean> answer =
        requests.submit(() -> {
          request.send(role, key);
          return true;
        });
    Optional<Throwable> failure = Optional.empty();
    try {
      answer.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException | InterruptedException e) {
      answer.cancel(true);
      failure = Optional.of(Objects.requireNonNullElse(e.getCause(), e));
    }
    long nanos = System.nanoTime() - begun;
    if (begun > excused.getOrDefault(role, Long.MIN_VALUE)) {
      if (slowestNanos.accumulateAndGet(nanos, Math::max) == nanos) {
        slowest = protocol + " at the " + role;
      }
      failure.ifPresent(cause ->
          failures.add(
              "%s at the %s, after %d ms: %s".formatted(protocol, role, nanos / 1_000_000, cause)));
    }
  }

  /** Lets the puts at a member fail, also those that are under way. */
  void excuse(Role role) {
    excused.put(role, Long.MAX_VALUE);
  }

  /** The puts that begin at a member from now on must succeed again. */
  void endExcuse(Role role) {
    excused.put(role, System.nanoTime());
  }

  void assertAllSucceeded() {
    assertThat(failures).as("the small puts and logins that failed").isEmpty();
    assertThat(acknowledged).as("the small puts that succeeded").isNotEmpty();
  }

  void assertNoneIsLost() {
    for (Role role : Role.values()) {
      var lost = new TreeSet<>(acknowledged);
      cluster
          .kv(role)
          .range(KEYS.range().build())
          .getKvsList()
          .forEach(found -> lost.remove(found.getKey().toStringUtf8()));
      assertThat(lost).as("the acknowledged puts that the %s lacks", role).isEmpty();
    }
  }

  /** Waits for the answers to the puts that are under way. */
  @Override
  public void close() {
    timer.close();
    requests.shutdownNow();
  }

  @Override
  public String toString() {
    return "small puts: %d succeeded, %d failed, the slowest took %d ms (%s)"
        .formatted(acknowledged.size(), failures.size(), slowestNanos.get() / 1_000_000, slowest);
  }
}
