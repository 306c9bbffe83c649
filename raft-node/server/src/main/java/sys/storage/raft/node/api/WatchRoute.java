package sys.storage.raft.node.api;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.client.Problem;
import sys.storage.raft.node.http.ClientQuota;
import sys.storage.raft.node.http.HeadAsGetHandler;
import sys.storage.raft.node.http.HttpRoute;
import sys.storage.raft.node.http.ProblemException;
import sys.storage.raft.node.http.RequestMemoryBudget;
import sys.storage.raft.node.jetty.HttpPort;
import sys.storage.raft.node.jetty.SpooledResponse;
import sys.storage.raft.node.state.ChangeEvent;
import sys.storage.raft.node.state.ChangesResult;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/**
 * Serves {@code GET /watch}, which streams changes as server-sent events. Any node can serve a
 * watch.
 *
 * <p>An event's id is its revision. A batch write produces several events with the same revision,
 * and only the last of them carries the id. If the stream breaks within a batch, a client that
 * resumes after the last id it saw receives the whole batch. The client loses nothing, but may see
 * some events twice. While nothing changes, periodic {@code progress} events provide an id to
 * resume from.
 */
final class WatchRoute {

  /** A divisor: watches may use a quarter of the connections. The rest are for reads and writes. */
  private static final int SHARE_OF_CONNECTIONS = 4;

  private static final int MAX_WATCHES = HttpPort.clientConnections() / SHARE_OF_CONNECTIONS;

  /**
   * After sending events, a watch pauses for this time multiplied by the number of other open
   * watches. With more watches, each one therefore sends larger batches less often. Without the
   * pause, every write would wake every watch, and many watches would use all CPUs.
   */
  private static final long PAUSE_NANOS_PER_WATCH = 50_000;

  private static final int MAX_CHUNK_BYTES = 1 << 20;
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

  /**
   * A watch sends a progress event after this many waits of {@link #LOOK_INTERVAL} in which nothing
   * changed. The time between two such events must stay below the connection's idle timeout.
   */
  private static final int LOOKS_PER_PROGRESS = 10;

  private final LeaderRouter router;
  private final ClientQuota quota = ClientQuota.ofWatches("api", MAX_WATCHES);

  /** A separate memory budget for watches, so that slow watchers delay only other watches. */
  private final RequestMemoryBudget memory = RequestMemoryBudget.ofHeap();

  private volatile boolean closed;

  WatchRoute(LeaderRouter router) {
    this.router = router;
  }

  void addTo(RoutesConfig routes) {
    routes.get(HttpRoute.WATCH.path(), this::watch);
  }

  int open() {
    return quota.open();
  }

  /** Ends all watches within about a second. */
  void close() {
    closed = true;
  }

  private void watch(Context ctx) {
    RequestParser.checkParameters(ctx, "prefix", "from");
    Optional<Key> prefix = RequestParser.keyParameter(ctx, "prefix");
    RequestAuth.of(ctx).requireRead(ctx, prefix);
    // This call throws if the member was removed, because a removed member sees no more changes.
    var unused = router.member();
    KeyValueState state = router.state();
    long from = from(ctx, state.revision());
    RequestMemoryBudget.Reservation taken = memory.newReservation();
    ChangesResult first = taken.read(() -> state.changes(prefix, from, 1), ChangesResult::bytes);
    taken.giveBack();
    if (first instanceof ChangesResult.Compacted(long oldest)) {
      throw ProblemException.compacted(
          ("changes from revision %d are compacted: read the keys again; the oldest available"
                  + " revision is %d")
              .formatted(from, oldest));
    }
    InetAddress client = InetAddress.ofLiteral(ctx.req().getRemoteAddr());
    Optional<ClientQuota.Limit> reached = quota.take(client);
    if (reached.isPresent()) {
      throw ProblemException.retryLater(
          Problem.OVERLOADED, "Overloaded", quota.text(reached.get()) + ": retry later");
    }
    try {
      answer(ctx, state, prefix, from, taken);
    } finally {
      quota.giveBack(client);
    }
  }

  private void answer(
      Context ctx,
      KeyValueState state,
      Optional<Key> prefix,
      long from,
      RequestMemoryBudget.Reservation taken) {
    try {
      OutputStream out = ServerSentEvents.begin(ctx);
      if (!HeadAsGetHandler.isHead(ctx)) {
        follow(state, prefix, from, out, SpooledResponse.of(ctx), taken);
      }
    } catch (IOException | ProblemException e) {
      // Either the client disconnected, which is how a watch normally ends, or slow watchers hold
      // all the memory. The client resumes from its last event.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      taken.giveBack();
    }
  }

  private static long from(Context ctx, long newestRevision) {
    return RequestParser.header(ctx, "Last-Event-ID")
        .map(id -> behind(RequestParser.number("Last-Event-ID", id)))
        .or(
            () ->
                RequestParser.parameter(ctx, "from")
                    .map(text -> Math.max(1, RequestParser.number("from", text))))
        .orElse(newestRevision + 1);
  }

  private static long behind(long revision) {
    return revision == Long.MAX_VALUE ? revision : revision + 1;
  }

  private void follow(
      KeyValueState state,
      Optional<Key> prefix,
      long from,
      OutputStream out,
      SpooledResponse answer,
      RequestMemoryBudget.Reservation taken)
      throws IOException, InterruptedException {
    long next = from;
    int quietLooks = 0;
    while (!closed) {
      if (!state.awaitRevision(next, LOOK_INTERVAL)) {
        if (++quietLooks % LOOKS_PER_PROGRESS == 0) {
          progress(out, Math.min(next - 1, state.revision()));
        }
        continue;
      }
      long first = next;
      switch (taken.read(
          () -> state.changes(prefix, first, MAX_CHUNK_BYTES), ChangesResult::bytes)) {
        case ChangesResult.Events(List<ChangeEvent> events, long nextRevision) -> {
          write(out, events);
          taken.giveBack();
          next = nextRevision;
          answer.awaitTaken();
          TimeUnit.NANOSECONDS.sleep(PAUSE_NANOS_PER_WATCH * (open() - 1));
        }
        case ChangesResult.Compacted(long oldest) -> {
          ServerSentEvents.write(
              out, "compacted", Optional.empty(), Map.of("oldestRevision", oldest));
          out.flush();
          return;
        }
      }
    }
  }

  private static void progress(OutputStream out, long revision) throws IOException {
    ServerSentEvents.write(out, "progress", Optional.of(revision), Map.of("revision", revision));
    out.flush();
  }

  private static void write(OutputStream out, List<ChangeEvent> events) throws IOException {
    for (int i = 0; i < events.size(); i++) {
      ChangeEvent change = events.get(i);
      boolean lastOfRevision =
          i + 1 == events.size() || events.get(i + 1).revision() != change.revision();
      Optional<Long> id = lastOfRevision ? Optional.of(change.revision()) : Optional.empty();
      switch (change) {
        case ChangeEvent.Written(KeyValue keyValue, Optional<KeyValue> _) ->
            ServerSentEvents.write(out, "put", id, new KeyValueJson.Put(keyValue));
        case ChangeEvent.Deleted(Key key, long revision, Optional<KeyValue> _) ->
            ServerSentEvents.write(
                out, "delete", id, Map.of("key", key.toString(), "revision", revision));
      }
    }
    if (!events.isEmpty()) {
      out.flush();
    }
  }
}
