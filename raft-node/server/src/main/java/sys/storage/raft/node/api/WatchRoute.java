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
import sys.storage.raft.node.http.HeadRequests;
import sys.storage.raft.node.http.HttpPort;
import sys.storage.raft.node.http.LeavingAnswer;
import sys.storage.raft.node.http.Places;
import sys.storage.raft.node.http.PortPath;
import sys.storage.raft.node.http.ProblemException;
import sys.storage.raft.node.http.RequestMemory;
import sys.storage.raft.node.state.ChangeEvent;
import sys.storage.raft.node.state.Changes;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/**
 * {@code GET /watch}: changes as server-sent events, from any node. The id of an event is its
 * revision, and stands only at the last event of a revision: a client that resumes behind the last
 * id it saw loses nothing of a batch that was cut in the middle, though it may see parts of it
 * again. Without changes an event {@code progress} comes now and then, from which can be resumed as
 * well.
 */
final class WatchRoute {

  /** The others are for whoever reads and writes. */
  private static final int SHARE_OF_CONNECTIONS = 4;

  private static final int MAX_WATCHES = HttpPort.clientConnections() / SHARE_OF_CONNECTIONS;

  /**
   * So many watches that each looks at every write would take all processors: the more there are,
   * the longer each collects what it sends.
   */
  private static final long PAUSE_NANOS_PER_WATCH = 50_000;

  private static final int MAX_CHUNK_BYTES = 1 << 20;
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

  /** Shorter than the connection's idle timeout. */
  private static final int LOOKS_PER_PROGRESS = 10;

  private final LeaderRouter router;
  private final Places places = Places.ofWatches("api", MAX_WATCHES);

  /** Memory of the watches alone: slow readers hold up other watches only. */
  private final RequestMemory memory = RequestMemory.ofHeap();

  private volatile boolean closed;

  WatchRoute(LeaderRouter router) {
    this.router = router;
  }

  void addTo(RoutesConfig routes) {
    routes.get(PortPath.WATCH.path(), this::watch);
  }

  int open() {
    return places.open();
  }

  /** Ends all watches within about a second. */
  void close() {
    closed = true;
  }

  private void watch(Context ctx) {
    RequestText.checkParameters(ctx, "prefix", "from");
    Optional<Key> prefix = RequestText.keyParameter(ctx, "prefix");
    RequestUsers.of(ctx).requireRead(ctx, prefix);
    var unused = router.member(); // A removed one does not see any more what happens.
    KeyValueState state = router.state();
    long from = from(ctx, state.revision());
    RequestMemory.Taken taken = memory.nothingTaken();
    Changes first = taken.read(() -> state.changes(prefix, from, 1), Changes::bytes);
    taken.giveBack();
    if (first instanceof Changes.Compacted(long oldest)) {
      throw ProblemException.compacted(
          ("changes from revision %d are compacted: read the keys again; the oldest available"
                  + " revision is %d")
              .formatted(from, oldest));
    }
    InetAddress client = InetAddress.ofLiteral(ctx.req().getRemoteAddr());
    Optional<Places.Limit> reached = places.take(client);
    if (reached.isPresent()) {
      throw ProblemException.retryLater(
          Problem.OVERLOADED, "Overloaded", places.text(reached.get()) + ": retry later");
    }
    try {
      answer(ctx, state, prefix, from, taken);
    } finally {
      places.giveBack(client);
    }
  }

  private void answer(
      Context ctx,
      KeyValueState state,
      Optional<Key> prefix,
      long from,
      RequestMemory.Taken taken) {
    try {
      OutputStream out = SentEvents.begin(ctx);
      if (!HeadRequests.isHead(ctx)) {
        follow(state, prefix, from, out, LeavingAnswer.of(ctx), taken);
      }
    } catch (IOException | ProblemException e) {
      // The client has gone, the usual end of a watch, or others do not read what they asked for:
      // the client goes on from the last event.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      taken.giveBack();
    }
  }

  private static long from(Context ctx, long newestRevision) {
    return RequestText.header(ctx, "Last-Event-ID")
        .map(id -> behind(RequestText.number("Last-Event-ID", id)))
        .or(
            () ->
                RequestText.parameter(ctx, "from")
                    .map(text -> Math.max(1, RequestText.number("from", text))))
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
      LeavingAnswer answer,
      RequestMemory.Taken taken)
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
      switch (taken.read(() -> state.changes(prefix, first, MAX_CHUNK_BYTES), Changes::bytes)) {
        case Changes.Events(List<ChangeEvent> events, long nextRevision) -> {
          write(out, events);
          taken.giveBack();
          next = nextRevision;
          answer.awaitTaken();
          TimeUnit.NANOSECONDS.sleep(PAUSE_NANOS_PER_WATCH * (open() - 1));
        }
        case Changes.Compacted(long oldest) -> {
          SentEvents.write(out, "compacted", Optional.empty(), Map.of("oldestRevision", oldest));
          out.flush();
          return;
        }
      }
    }
  }

  private static void progress(OutputStream out, long revision) throws IOException {
    SentEvents.write(out, "progress", Optional.of(revision), Map.of("revision", revision));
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
            SentEvents.write(out, "put", id, new KeyJson.Put(keyValue));
        case ChangeEvent.Deleted(Key key, long revision, Optional<KeyValue> _) ->
            SentEvents.write(
                out, "delete", id, Map.of("key", key.toString(), "revision", revision));
      }
    }
    if (!events.isEmpty()) {
      out.flush();
    }
  }
}
