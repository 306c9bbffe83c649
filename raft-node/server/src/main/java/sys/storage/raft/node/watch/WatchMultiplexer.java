package sys.storage.raft.node.watch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.memory.MemoryPool.Reservation;
import sys.storage.raft.node.memory.Payload;
import sys.storage.raft.node.memory.Share;
import sys.storage.raft.node.state.ChangeEvent;
import sys.storage.raft.node.state.ChangePosition;
import sys.storage.raft.node.state.ChangesResult;
import sys.storage.raft.node.state.EtcdRangeReader;
import sys.storage.raft.node.state.HistoryPins.Pin;
import sys.storage.raft.node.state.KeyRange;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.command.EtcdFailure;

/**
 * The watches of one client stream. A new watch first reads the past events that it needs,
 * separately from the other watches. Once it has caught up, it shares their reads: each new change
 * is read once and delivered to all matching watches. Not thread-safe.
 *
 * <p>The stream pins the changes that it has not delivered yet, so a write does not cancel a watch.
 * The stream holds no events while it waits for its client. It reads them again afterwards.
 */
public final class WatchMultiplexer implements AutoCloseable {

  private static final long NO_ID = -1;

  private final KeyValueState state;
  private final WatchResponseSink client;
  private final LargeRevisions largeRevisions;
  private final MemoryAccount account;
  private final Reservation memory;
  private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
  private long nextId;

  /** The next revision to deliver to the watches that have caught up. */
  private long next;

  /** Keeps the changes from {@link #next} on. Empty while the stream has no watches. */
  private Optional<Pin> pin = Optional.empty();

  /** Creates a stream without watches. */
  public WatchMultiplexer(
      KeyValueState state,
      WatchResponseSink client,
      LargeRevisions largeRevisions,
      MemoryAccount account) {
    this.state = state;
    this.client = client;
    this.largeRevisions = largeRevisions;
    this.account = account;
    this.memory = account.newReservation(Share.CONNECTIONS);
    this.next = state.revision() + 1;
  }

  /** Returns the number of watches. */
  public int count() {
    return watchers.size();
  }

  private WatchResponse.Builder response(long id) {
    return response(id, next - 1);
  }

  private WatchResponse.Builder response(long id, long revision) {
    return WatchResponse.newBuilder()
        .setHeader(client.header(revision + EtcdRangeReader.FIRST_REVISION))
        .setWatchId(id);
  }

  /** Handles a client's request to create a watch, cancel a watch, or report progress. */
  public void take(WatchRequest request) throws InterruptedException {
    switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest());
      case CANCEL_REQUEST -> {
        long id = request.getCancelRequest().getWatchId();
        if (remove(id)) {
          client.send(response(id).setCanceled(true).build());
        }
      }
      case PROGRESS_REQUEST -> {
        follow();
        // This progress response applies to all watches of the stream.
        if (!watchers.isEmpty() && watchers.values().stream().allMatch(this::hasBegun)) {
          client.send(response(NO_ID).build());
        }
      }
      case REQUESTUNION_NOT_SET -> {}
    }
  }

  /**
   * Whether the stream has reached a watch's start revision. Until then the watch gets no progress
   * notification, because its client would resume from a revision before the start revision.
   */
  private boolean hasBegun(Watcher watcher) {
    return watcher.hasBegun(next - 1 + EtcdRangeReader.FIRST_REVISION);
  }

  private void create(WatchCreateRequest request) throws InterruptedException {
    long id = request.getWatchId();
    if (id == 0) {
      while (watchers.containsKey(nextId)) {
        nextId++;
      }
      id = nextId++;
    } else if (watchers.containsKey(id)) {
      refuse("mvcc: duplicate watch ID provided on the WatchStream");
      return;
    }
    if (pin.isEmpty()) {
      pin = Optional.of(state.pinChanges(OptionalLong.empty()));
      next = pin.get().isReleased() ? state.revision() + 1 : pin.get().revision();
    }
    long oldest = state.oldestRevision();
    long newest = state.revision();
    // Start at internal revision 1 or later, because revision 0 is the empty store, which has no
    // events.
    long start = Math.max(1, request.getStartRevision() - EtcdRangeReader.FIRST_REVISION);
    // As in etcd, permission is checked only when a watch is created. The watch continues even if
    // its user later loses the permission.
    Optional<String> refusal = client.refusal(Watcher.key(request), request.getRangeEnd());
    if (refusal.isPresent()) {
      refuse(refusal.get());
      return;
    }
    Watcher watcher;
    try {
      watcher =
          new Watcher(id, request, request.getStartRevision() <= 0 ? newest + 1 : start, oldest);
    } catch (EtcdFailure refused) {
      refuse(refused.reason().text());
      return;
    }
    KeyRange range = watcher.range();
    if (range.to().isPresent() && range.from().orElseThrow().compareTo(range.to().get()) >= 0) {
      refuse("mvcc: watcher range is empty");
      return;
    }
    if (!memory.tryCharge(watcher.heapBytes(), MemoryAccount.LONG_LIVED_FILL)) {
      refuse(
          "etcdserver: too many requests: "
              + account.pool(Share.CONNECTIONS).refusal().getMessage());
      return;
    }
    watchers.put(id, watcher);
    client.send(response(id, newest).setCreated(true).build());
    if (request.getStartRevision() == EtcdRangeReader.FIRST_REVISION && oldest == start) {
      // This watch would miss no event, because only the empty store's revision was compacted.
      // Cancel it anyway, because etcd cancels every watch that starts below the compacted
      // revision.
      cancelCompacted(watcher, start);
    } else if (watcher.next() < next) {
      try (Pin past = state.pinChanges(OptionalLong.of(watcher.next()))) {
        catchUp(watcher, past);
      }
    } else if (request.getStartRevision() > 0 && start < state.firstWatched()) {
      // The stream is behind, and has pinned revisions that no new watch may see.
      cancelCompacted(watcher, state.firstWatched());
    }
  }

  private boolean remove(long id) {
    Optional<Watcher> removed = Optional.ofNullable(watchers.remove(id));
    removed.ifPresent(watcher -> memory.giveBack(watcher.heapBytes()));
    return removed.isPresent();
  }

  private void refuse(String reason) {
    client.send(response(NO_ID).setCreated(true).setCanceled(true).setCancelReason(reason).build());
  }

  /** Sends a watch the past events that it needs to catch up with the other watches. */
  private void catchUp(Watcher watcher, Pin kept) throws InterruptedException {
    while (watcher.next() < next && !client.isGone()) {
      client.awaitReady();
      Kind read = sendBatch(List.of(watcher), watcher.next(), kept).kind();
      if (read == Kind.COMPACTED || (read == Kind.TOO_LARGE && !sendLarge(watcher, kept))) {
        cancelCompacted(watcher, state.firstWatched());
        return;
      }
    }
  }

  private void cancelCompacted(Watcher watcher, long oldest) {
    var unused = remove(watcher.id());
    client.send(
        response(watcher.id())
            .setCanceled(true)
            .setCompactRevision(oldest + EtcdRangeReader.FIRST_REVISION)
            .build());
  }

  /** Sends new events to all watches. */
  public void follow() throws InterruptedException {
    if (watchers.isEmpty()) {
      unpin();
      next = state.revision() + 1;
    }
    while (next <= state.revision() && !watchers.isEmpty() && !client.isGone()) {
      client.awaitReady();
      Pin kept = pin.orElseThrow();
      List<Watcher> all = List.copyOf(watchers.values());
      next = sendBatch(all, next, kept).next();
      // A watch is behind now if its events did not fit into the batch, the client's buffer or the
      // history.
      for (Watcher watcher : all) {
        catchUp(watcher, kept);
      }
      kept.advanceTo(next);
      if (kept.isReleased()) {
        pin = Optional.of(state.pinChanges(OptionalLong.of(next)));
      }
    }
  }

  /** The result of reading one batch. Only a batch of whole, small revisions is sent. */
  private enum Kind {
    SENT,
    TOO_LARGE,
    COMPACTED
  }

  /**
   * @param next the first revision that the batch does not concern
   */
  private record Batch(Kind kind, long next) {}

  private Batch sendBatch(List<Watcher> receivers, long from, Pin kept) {
    Selection wanted =
        receivers.size() == 1 ? receivers.getFirst().selection(Long.MAX_VALUE) : Selection.ALL;
    int pieceBytes = largeRevisions.pieceBytes();
    return switch (state.changes(
        wanted.range(), ChangePosition.startOf(from), pieceBytes, wanted.previous(), kept)) {
      case ChangesResult.Compacted(long oldest) -> new Batch(Kind.COMPACTED, oldest);
      case ChangesResult.Events batch
          when batch.next().isWithinRevision() || batch.bytes() > pieceBytes ->
          new Batch(Kind.TOO_LARGE, from + 1);
      case ChangesResult.Events(List<ChangeEvent> changes, ChangePosition following) -> {
        for (Watcher watcher : receivers) {
          sendIfReady(watcher, changes, following.revision() - 1, watcher == receivers.getFirst());
        }
        yield new Batch(Kind.SENT, following.revision());
      }
    };
  }

  /**
   * @param isFirst whether the client has just been ready
   */
  private void sendIfReady(
      Watcher watcher, List<ChangeEvent> changes, long revision, boolean isFirst) {
    List<Event> events = new ArrayList<>();
    for (ChangeEvent change : changes) {
      if (watcher.wants(change)) {
        events.add(watcher.selection(change.revision()).event(change));
      }
    }
    if (!events.isEmpty()) {
      if (!isFirst && !client.isReady()) {
        return;
      }
      client.send(response(watcher.id(), revision).addAllEvents(events).build());
    }
    watcher.seenUpTo(revision);
  }

  /** Sends a watch its next revision, or returns false if that revision has been compacted. */
  private boolean sendLarge(Watcher watcher, Pin kept) throws InterruptedException {
    long revision = watcher.next();
    try (LargeRevisions.Events events =
        largeRevisions.open(revision, watcher.selection(revision))) {
      if (!events.encode(kept)) {
        return false;
      }
      send(watcher, events, revision);
    }
    watcher.seenUpTo(revision);
    return true;
  }

  private void send(Watcher watcher, LargeRevisions.Events events, long revision)
      throws InterruptedException {
    int responses = events.responses(watcher.takesFragments());
    for (int i = 0; i < responses; i++) {
      try (Payload part = events.response(i, watcher.takesFragments())) {
        client.send(response(watcher.id(), revision).setFragment(i + 1 < responses).build(), part);
      }
      // Wait after the last response too, so that other watches can still share the events.
      client.awaitReady();
    }
  }

  /**
   * Sends a progress notification to each watch that requested such notifications and whose start
   * revision has been reached.
   */
  public void tellProgress() throws InterruptedException {
    for (Watcher watcher : watchers.values()) {
      if (watcher.wantsProgress() && hasBegun(watcher)) {
        client.awaitReady();
        client.send(response(watcher.id()).build());
      }
    }
  }

  private void unpin() {
    pin.ifPresent(Pin::close);
    pin = Optional.empty();
  }

  /** Ends all watches without a response. */
  @Override
  public void close() {
    unpin();
    memory.close();
  }
}
