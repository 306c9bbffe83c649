package sys.storage.harness.lab.members.overload;

import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import sys.storage.raft.etcd.api.KVGrpc;

/** The clients of a mix. They run until this is closed, and count their replies by status. */
final class Load implements AutoCloseable {

  /** Without it, requests that fail at once would spend the machine on new connections. */
  private static final Duration BACKOFF = Duration.ofMillis(100);

  private static final String TXN = KVGrpc.getTxnMethod().getFullMethodName();
  private static final String DELETE = KVGrpc.getDeleteRangeMethod().getFullMethodName();

  /** Gives the watchers events, and brings deleted keys back. */
  private static final RequestType REWRITE =
      new RequestType(
          "rewrite",
          0,
          (client, data, random) ->
              client.grpc(TXN, List.of(data.batch(random.nextInt(data.batches())))));

  private static final RequestType WIPE =
      new RequestType(
          "wipe", 0, (client, data, _) -> client.grpc(DELETE, List.of(data.delete().build())));

  private final Cluster cluster;
  private final DataSet data;
  private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> running = new ArrayList<>();
  private final Map<String, Long> statuses = new ConcurrentSkipListMap<>();
  private final LongAdder bytes = new LongAdder();
  private volatile boolean over;

  Load(Cluster cluster, Mix mix) {
    this.cluster = cluster;
    this.data = mix.data();
    mix.crowds().forEach(this::start);
    mix.singles().forEach(this::start);
    start(new Mix.Crowd(REWRITE, Role.LEADER, 1, Client.Manner.PLAIN, mix.seed()));
    if (mix.wipe()) {
      start(new Mix.Single(WIPE, Role.LEADER, mix.length().multipliedBy(2).dividedBy(3), 0));
    }
  }

  private void start(Mix.Crowd crowd) {
    for (int i = 0; i < crowd.clients(); i++) {
      running.add(
          clients.submit(() -> {
            var random = new Random(crowd.seed());
            try (Client client = cluster.client(crowd.target(), crowd.manner())) {
              while (!over) {
                if (!send(crowd.type(), client, random)) {
                  Thread.sleep(BACKOFF);
                }
              }
            }
            return crowd;
          }));
    }
  }

  private void start(Mix.Single single) {
    running.add(
        clients.submit(() -> {
          Thread.sleep(single.at()); // The moment is drawn: nothing is waited for.
          try (Client client = cluster.client(single.target(), Client.Manner.PLAIN)) {
            return send(single.type(), client, new Random(single.seed()));
          }
        }));
  }

  /** Returns whether the request succeeded. A member may refuse any of them. */
  private boolean send(RequestType type, Client client, Random random) {
    List<Reply> replies;
    try {
      replies = type.sender().send(client, data, random);
    } catch (IOException | InterruptedException e) {
      replies = List.of(new Reply(over ? "still open" : "broken connection", e.toString(), 0));
    }
    for (Reply reply : replies) {
      statuses.merge(reply.status(), 1L, Long::sum);
      bytes.add(reply.bytes());
    }
    return replies.stream().allMatch(Reply::isSuccess);
  }

  /** Fails if a client ended with a defect of its own, because its load was then missing. */
  @Override
  public void close() {
    over = true;
    clients.shutdownNow();
    await("the end of the clients").atMost(Cluster.LIMIT).until(clients::isTerminated);
    for (Future<?> client : running) {
      if (client.state() == Future.State.FAILED
          && !(client.exceptionNow() instanceof InterruptedException)) {
        throw new AssertionError("a client of the test failed", client.exceptionNow());
      }
    }
  }

  @Override
  public String toString() {
    return "replies %s with %d MB".formatted(statuses, bytes.sum() / 1_000_000);
  }
}
