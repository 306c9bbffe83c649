package sys.storage.raft.server.http.api;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.fairness.Allowance;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins.Pin;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.watch.RangeChanges;
import sys.storage.raft.server.http.HeadAsGetHandler;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.server.http.RequestParser;
import sys.storage.raft.server.http.jetty.SpooledResponse;

/**
 * Serves {@code GET /watch}, which streams changes as server-sent events. Any node can serve a
 * watch.
 *
 * <p>An event's id is its revision. A batch write produces several events with the same revision,
 * and only the last of them carries the id. If the stream breaks within a batch, a client that
 * resumes after the last id it saw receives the whole batch. The client loses nothing, but may see
 * some events twice. While no watched key changes, periodic {@code progress} events provide an id
 * to resume from.
 */
final class WatchRoute {

  /** A divisor: watches may use a quarter of the connections. The rest are for reads and writes. */
  private static final int SHARE_OF_CONNECTIONS = 4;

  /**
   * After sending events, a watch pauses for this time multiplied by the number of other open
   * watches. With more watches, each one therefore sends larger batches less often. Without the
   * pause, a write would wake every watch of its key, and many such watches would use all CPUs.
   */
  private static final long PAUSE_NANOS_PER_WATCH = 50_000;

  private static final int MAX_CHUNK_BYTES = 256 << 10;
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

  /**
   * A watch sends a progress event after this time without an event. The time must stay below the
   * connection's idle timeout.
   */
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  private final LeaderRouter router;
  private final MemoryAccount account;
  private final Allowance watches;
  private volatile boolean closed;

  WatchRoute(LeaderRouter router, MemoryAccount account) {
    this.account = account;
    this.watches =
        new Allowance(
            Limit.HTTP_WATCHES, account.limits().connectionsPerPort() / SHARE_OF_CONNECTIONS);
    this.router = router;
  }

  void addTo(RoutesConfig routes) {
    routes.get(HttpRoute.WATCH.path(), this::watch);
  }

  int open() {
    return (int) watches.ledger().total();
  }

  Allowance allowance() {
    return watches;
  }

  /** Ends all watches within about a second. */
  void close() {
    closed = true;
  }

  private boolean isServed() {
    return !closed && !router.isDistrusted();
  }

  private void watch(Context ctx) {
    RequestParser.checkParameters(ctx, "prefix", "from");
    Optional<Key> prefix = RequestParser.keyParameter(ctx, "prefix");
    RequestAuth.of(ctx).requireRead(ctx, prefix);
    // This call throws if the member was removed, because a removed member sees no more changes.
    var _ = router.member();
    ReadableState state = router.state();
    OptionalLong wanted = from(ctx);
    try (Pin pin = state.pinChanges(wanted)) {
      if (pin.isReleased() && wanted.orElse(Long.MAX_VALUE) <= state.revision()) {
        throw ProblemException.compacted(
            ("changes from revision %d are compacted: read the keys again; the oldest available"
                    + " revision is %d")
                .formatted(wanted.getAsLong(), state.firstWatched()));
      }
      HeldStreams.hold(watches, ctx, () -> watch(ctx, prefix, pin, wanted.orElse(pin.revision())));
    }
  }

  private void watch(Context ctx, Optional<Key> prefix, Pin pin, long from) {
    try (Reservation memory = account.newReservation(Share.RESPONSES)) {
      OutputStream out = ServerSentEvents.begin(ctx);
      if (!HeadAsGetHandler.isHead(ctx)) {
        KeyRange range = prefix.map(KeyRange::withPrefix).orElse(KeyRange.ALL);
        Runnable requireRead = () -> RequestAuth.of(ctx).requireRead(ctx, prefix);
        var changed = new Semaphore(0);
        try (var changes =
            new RangeChanges(router.state(), range, from, Optional.of(pin), changed::release)) {
          new Feed(changes, changed, requireRead, out, memory).follow(SpooledResponse.of(ctx));
        }
      }
    } catch (IOException | MemoryExhaustedException e) {
      // Either the client disconnected, which is how a watch normally ends, or the member has no
      // memory for the events. The client resumes from its last event.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the first revision that the client wants, or empty for the next one. */
  private static OptionalLong from(Context ctx) {
    return RequestParser.header(ctx, "Last-Event-ID")
        .map(id -> behind(RequestParser.number("Last-Event-ID", id)))
        .or(() ->
            RequestParser.parameter(ctx, "from")
                .map(text -> Math.max(1, RequestParser.number("from", text))))
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  private static long behind(long revision) {
    return revision == Long.MAX_VALUE ? revision : revision + 1;
  }

  /** The events of one watch. */
  private final class Feed {

    private final RangeChanges changes;
    private final Semaphore changed;
    private final Runnable requireRead;
    private final OutputStream out;
    private final Reservation memory;
    private long lastSentNanos = System.nanoTime();

    /** The last event so far. It is held back until it is known whether it ends its revision. */
    private Optional<ChangeEvent> last = Optional.empty();

    private Feed(
        RangeChanges changes,
        Semaphore changed,
        Runnable requireRead,
        OutputStream out,
        Reservation memory) {
      this.changes = changes;
      this.changed = changed;
      this.requireRead = requireRead;
      this.out = out;
      this.memory = memory;
    }

    private void follow(SpooledResponse answer) throws IOException, InterruptedException {
      while (isServed()) {
        long sentBefore = lastSentNanos;
        if (!writeBatch()) {
          return;
        }
        if (changes.position().isWithinRevision()) {
          // Within a large revision, the last event is still in memory. The rest of that revision
          // is therefore spooled without a wait for the client.
          continue;
        }
        boolean paused = changes.pause();
        memory.giveBack();
        if (isProgressDue()) {
          writeProgress();
        }
        // A watch that is only passing other keys reads on. After a sleep it would be behind again.
        if (paused || lastSentNanos != sentBefore) {
          answer.awaitTaken();
          TimeUnit.NANOSECONDS.sleep(PAUSE_NANOS_PER_WATCH * (open() - 1));
        }
        if (paused && !awaitChange()) {
          return;
        }
      }
    }

    /** Waits until a watched key changes or progress is due. Returns false if the watch ends. */
    private boolean awaitChange() throws IOException, InterruptedException {
      while (!changed.tryAcquire(LOOK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)
          && !isProgressDue()) {
        if (!isServed() || endIfForbidden()) {
          return false;
        }
      }
      changes.resume();
      return true;
    }

    private boolean isProgressDue() {
      return System.nanoTime() - lastSentNanos >= PROGRESS_INTERVAL.toNanos();
    }

    private void writeProgress() throws IOException {
      long revision = Math.min(changes.position().revision() - 1, router.state().revision());
      ServerSentEvents.write(out, "progress", Optional.of(revision), Map.of("revision", revision));
      send();
    }

    private void send() throws IOException {
      out.flush();
      lastSentNanos = System.nanoTime();
    }

    /** Writes a last event and returns true if the user may not read the keys any more. */
    private boolean endIfForbidden() throws IOException {
      try {
        requireRead.run();
        return false;
      } catch (ProblemException refused) {
        Problem problem = refused.problem();
        ServerSentEvents.write(
            out,
            "refused",
            Optional.empty(),
            Map.of("status", problem.status(), "detail", problem.detail()));
        out.flush();
        return true;
      }
    }

    /** Writes the next events, or returns false if they are compacted or forbidden. */
    private boolean writeBatch() throws IOException {
      ChangesResult read = memory.read(() -> changes.read(MAX_CHUNK_BYTES), ChangesResult::bytes);
      // The check follows the read, so no event from after a revocation is sent.
      if (endIfForbidden()) {
        return false;
      }
      return switch (read) {
        case ChangesResult.Events(List<ChangeEvent> events, ChangePosition following) -> {
          for (ChangeEvent event : events) {
            writeLast(event.revision());
            last = Optional.of(event);
          }
          changes.advanceTo(following);
          if (!following.isWithinRevision() && last.isPresent()) {
            writeLast(following.revision());
            send();
          }
          yield true;
        }
        case ChangesResult.Compacted(long oldest) -> {
          ServerSentEvents.write(
              out, "compacted", Optional.empty(), Map.of("oldestRevision", oldest));
          out.flush();
          yield false;
        }
      };
    }

    private void writeLast(long followingRevision) throws IOException {
      if (last.isEmpty()) {
        return;
      }
      ChangeEvent change = last.get();
      last = Optional.empty();
      Optional<Long> id = Optional.of(change.revision()).filter(it -> it != followingRevision);
      switch (change) {
        case ChangeEvent.Written(KeyValue keyValue, Optional<KeyValue> _) ->
            ServerSentEvents.write(out, "put", id, new KeyValueJson.Put(keyValue));
        case ChangeEvent.Deleted(Key key, long revision, Optional<KeyValue> _) ->
            ServerSentEvents.write(
                out, "delete", id, Map.of("key", key.toString(), "revision", revision));
      }
    }
  }
}
