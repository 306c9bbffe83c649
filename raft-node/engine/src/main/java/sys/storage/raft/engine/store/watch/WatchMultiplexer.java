package sys.storage.raft.engine.store.watch;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.EtcdErrorText;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangeSubscriptions;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.changes.RangeIndex;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins.Pin;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.settings.SkippedRevisions;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/**
 * The watches of one client stream. A new watch first reads the past events that it needs,
 * separately from the other watches. Once it has caught up, it shares their reads: each new change
 * is read once and delivered to all matching watches. Not thread-safe.
 *
 * <p>A stream that has delivered everything pauses until one of its keys changes. Otherwise it pins
 * the changes that it has not delivered yet, so a write does not cancel a watch. The stream holds
 * no events while it waits for its client. It reads them again afterwards.
 */
public final class WatchMultiplexer implements AutoCloseable {

  private static final long NO_ID = -1;

  /** A revision of 16 digits that was rounded to 14 digits is too low by at most this much. */
  private static final long MAX_ROUNDING = 100;

  private final ReadableState state;
  private final WatchResponseSink client;
  private final LargeRevisions largeRevisions;
  private final Reservation memory;
  private final ChangeSubscriptions.Subscription subscription;
  private final Map<Long, Registration> watchers = new LinkedHashMap<>();
  private final RangeIndex<Watcher> byRange = new RangeIndex<>();
  private long nextId;

  /** The next revision to deliver to the watches that have caught up. */
  private long next;

  /** The users and roles against which all watches were last checked. */
  private volatile PermissionChecker checkedRights;

  private record Registration(
      Watcher watcher, RangeIndex.Node<Watcher> node, Runnable unsubscribe) {}

  /**
   * Creates a stream without watches.
   *
   * @param memory counts the heap of the watches, and is closed with the stream
   * @param wake asks for a call of {@link #follow}, because a watched key has changed. Runs on the
   *     apply thread
   */
  public WatchMultiplexer(
      ReadableState state,
      WatchResponseSink client,
      LargeRevisions largeRevisions,
      Reservation memory,
      Runnable wake) {
    this.subscription = state.subscribe(wake);
    this.state = state;
    this.client = client;
    this.checkedRights = state.rights();
    this.largeRevisions = largeRevisions;
    this.memory = memory;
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
        .setHeader(client.header(EtcdRevisions.toEtcd(revision)))
        .setWatchId(id);
  }

  /** Handles a client's request to create a watch, cancel a watch, or report progress. */
  public void take(WatchRequest request) throws InterruptedException {
    resume();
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
        if (!watchers.isEmpty() && all().stream().allMatch(this::hasBegun)) {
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
    return watcher.hasBegun(EtcdRevisions.toEtcd(next - 1));
  }

  private void create(WatchCreateRequest request) throws InterruptedException {
    if (request.getStartRevision() < 0) {
      refuse(EtcdFailure.Reason.COMPACTED.text());
      return;
    }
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
    long oldest = state.oldestRevision();
    long newest = state.revision();
    // Start at internal revision 1 or later, because revision 0 is the empty store, which has no
    // events.
    long start = afterSkip(Math.max(1, EtcdRevisions.fromEtcd(request.getStartRevision())));

    Optional<String> refusal = client.refusal(Watcher.key(request), request.getRangeEnd());
    if (refusal.isPresent()) {
      refuse(refusal.get());
      return;
    }
    Watcher watcher;
    try {
      watcher =
          new Watcher(id, request, request.getStartRevision() == 0 ? newest + 1 : start, oldest);
    } catch (EtcdFailure refused) {
      refuse(EtcdErrorText.of(refused.reason().text()).message());
      return;
    }
    KeyRange range = watcher.range();
    if (range.to().isPresent() && range.from().orElseThrow().compareTo(range.to().get()) >= 0) {
      refuse("mvcc: watcher range is empty");
      return;
    }
    if (!memory.tryCharge(watcher.heapBytes(), MemoryAccount.LONG_LIVED_FILL)) {
      MemoryExhaustedException full = memory.refusal();
      if (watchers.isEmpty()) {
        // A client resumes its watches after a failed stream, but gives up a refused watch.
        throw full;
      }
      refuse("etcdserver: too many requests: " + full.getMessage());
      return;
    }

    watchers.put(
        id, new Registration(watcher, byRange.add(range, watcher), subscription.add(range)));
    client.send(response(id, newest).setCreated(true).build());
    if (request.getStartRevision() == EtcdRevisions.FIRST && oldest == start) {
      // This watch would miss no event, because only the empty store's revision was compacted.
      // Cancel it anyway, because etcd cancels every watch that starts below the compacted
      // revision.
      cancelCompacted(watcher, start);
    } else if (SkippedRevisions.isOfAnotherCluster(start, newest)) {
      cancelCompacted(watcher, state.firstWatched());
    } else if (watcher.next() < next) {
      try (Pin past = state.pinChanges(OptionalLong.of(watcher.next()))) {
        catchUp(watcher, past);
      }
    } else if (request.getStartRevision() > 0 && start < state.firstWatched()) {
      // The stream is behind, and has pinned revisions that no new watch may see.
      cancelCompacted(watcher, state.firstWatched());
    }
  }

  /**
   * Moves a start revision out of the last skipped revisions, which no cluster has used. The
   * gateway lowers a rounded revision, and the first watch of a restored cluster would otherwise
   * always be cancelled.
   */
  private long afterSkip(long start) {
    long skipped = start < SkippedRevisions.FIRST_LONG ? 0 : state.lastSkipped().orElse(0);
    return start < skipped && skipped - start <= MAX_ROUNDING ? skipped : start;
  }

  private boolean remove(long id) {
    Registration removed = watchers.remove(id);
    if (removed != null) {
      byRange.remove(removed.node());
      removed.unsubscribe().run();
      memory.giveBack(removed.watcher().heapBytes());
    }
    return removed != null;
  }

  /** Whether users or roles have changed, so that {@link #follow} is due. Thread-safe. */
  public boolean needsPermissionCheck() {
    return !checkedRights.equals(state.rights());
  }

  /**
   * Cancels the watches whose keys the client may not read. This runs between reading events and
   * sending them, so no event from after a revocation is sent.
   */
  private void cancelForbidden() {
    if (!needsPermissionCheck()) {
      return;
    }
    checkedRights = state.rights();
    for (Watcher watcher : all()) {
      Optional<String> refusal = watcher.refusalBy(client);
      if (refusal.isPresent()) {
        client.requireLogin();
        var _ = remove(watcher.id());
        client.send(
            response(watcher.id()).setCanceled(true).setCancelReason(refusal.get()).build());
      }
    }
  }

  private boolean isOpen(Watcher watcher) {
    return watchers.containsKey(watcher.id());
  }

  private List<Watcher> all() {
    return watchers.values().stream().map(Registration::watcher).toList();
  }

  private void refuse(String reason) {
    client.send(response(NO_ID).setCreated(true).setCanceled(true).setCancelReason(reason).build());
  }

  /** Sends a watch the past events that it needs to catch up with the other watches. */
  private void catchUp(Watcher watcher, Pin kept) throws InterruptedException {
    while (watcher.next() < next && isOpen(watcher) && !client.isGone()) {
      client.awaitReady();
      long from = watcher.next();
      boolean isShared =
          from >= state.firstWatched() && largeRevisions.isEncoded(from, watcher.selection(from));
      Batch batch =
          isShared ? Batch.tooLarge(from) : read(watcher.selection(Long.MAX_VALUE), from, kept);
      if (batch.kind() == Kind.SMALL) {
        send(watcher, batch);
      } else if (batch.kind() == Kind.COMPACTED) {
        cancelCompacted(watcher, batch.next());
        return;
      } else if (!sendLarge(watcher, kept)) {
        cancelCompacted(watcher, Math.max(state.firstWatched(), watcher.next() + 1));
        return;
      }
    }
  }

  private void cancelCompacted(Watcher watcher, long oldest) {
    if (!remove(watcher.id())) {
      return;
    }
    client.send(
        response(watcher.id())
            .setCanceled(true)
            .setCompactRevision(EtcdRevisions.toEtcd(oldest))
            .build());
  }

  private void resume() {
    next = Math.max(next, subscription.resume());
  }

  /** Sends new events to all watches, and then pauses the stream. */
  public void follow() throws InterruptedException {
    resume();
    cancelForbidden();
    do {
      while (next <= state.revision() && !watchers.isEmpty() && !client.isGone()) {
        client.awaitReady();
        sendNextBatch();
      }
      if (watchers.isEmpty()) {
        next = state.revision() + 1;
      }
    } while (!client.isGone() && !subscription.pause(next));
  }

  private void sendNextBatch() throws InterruptedException {
    Pin kept = subscription.pin();
    long from = next;
    Selection wanted =
        watchers.size() == 1 ? all().getFirst().selection(Long.MAX_VALUE) : Selection.ALL;
    Batch batch = read(wanted, from, kept);
    next = batch.next();
    // A watch is behind if its events do not fit into the batch, or are no longer in the history.
    List<Watcher> behind =
        batch.kind() == Kind.SMALL ? deliver(batch, () -> read(wanted, from, kept)) : all();
    for (Map.Entry<Selection, List<Watcher>> alike : bySelection(behind, from).entrySet()) {
      // While this is open, the watches share one encoding of a large revision.
      try (LargeRevisions.Events _ = largeRevisions.open(from, alike.getKey())) {
        for (Watcher watcher : alike.getValue()) {
          watcher.seenUpTo(from - 1);
          catchUp(watcher, kept);
        }
      }
    }
    subscription.advanceTo(next);
  }

  private static Map<Selection, List<Watcher>> bySelection(List<Watcher> watchers, long revision) {
    var groups = new LinkedHashMap<Selection, List<Watcher>>();
    for (Watcher watcher : watchers) {
      groups.computeIfAbsent(watcher.selection(revision), _ -> new ArrayList<>()).add(watcher);
    }
    return groups;
  }

  /** The result of reading one batch. Only a batch of whole, small revisions is sent. */
  private enum Kind {
    SMALL,
    TOO_LARGE,
    COMPACTED
  }

  /**
   * @param next the first revision that the batch does not concern
   */
  private record Batch(Kind kind, List<ChangeEvent> changes, long next) {

    static Batch tooLarge(long revision) {
      return new Batch(Kind.TOO_LARGE, List.of(), revision + 1);
    }

    Batch only(BitSet positions, long following) {
      var some = new ArrayList<ChangeEvent>(positions.cardinality());
      for (int i = positions.nextSetBit(0); i >= 0; i = positions.nextSetBit(i + 1)) {
        some.add(changes.get(i));
      }
      return new Batch(kind, some, following);
    }
  }

  private Batch read(Selection wanted, long from, Pin kept) {
    int pieceBytes = largeRevisions.pieceBytes();
    return switch (state.changes(
        wanted.range(), ChangePosition.startOf(from), pieceBytes, wanted.previous(), kept)) {
      case ChangesResult.Compacted(long oldest) -> new Batch(Kind.COMPACTED, List.of(), oldest);
      case ChangesResult.Events batch
          when batch.next().isWithinRevision() || batch.bytes() > pieceBytes ->
          Batch.tooLarge(from);
      case ChangesResult.Events(List<ChangeEvent> changes, ChangePosition following) ->
          new Batch(Kind.SMALL, changes, following.revision());
    };
  }

  /**
   * Sends each watch its part of a batch, and returns the watches that did not get their part.
   *
   * @param readAgain reads the batch after a wait for the client. Newer changes may follow it then
   */
  private List<Watcher> deliver(Batch batch, Supplier<Batch> readAgain)
      throws InterruptedException {
    var behind = new ArrayList<Watcher>();
    for (Map.Entry<Watcher, BitSet> part : positionsByWatch(batch.changes()).entrySet()) {
      if (!client.isReady()) {
        client.awaitReady();
        batch = readAgain.get();
      }
      if (part.getValue().length() <= batch.changes().size()) {
        send(part.getKey(), batch.only(part.getValue(), next));
      } else {
        behind.add(part.getKey());
      }
    }
    return behind;
  }

  /** The positions are bits, because lists could fill the heap. */
  private Map<Watcher, BitSet> positionsByWatch(List<ChangeEvent> changes) {
    var concerned = new LinkedHashMap<Watcher, BitSet>();
    for (int i = 0; i < changes.size(); i++) {
      int position = i;
      Key key = changes.get(i).key();
      byRange.forEachOverlapping(
          key, key, watcher -> concerned.computeIfAbsent(watcher, _ -> new BitSet()).set(position));
    }
    return concerned;
  }

  private void send(Watcher watcher, Batch batch) {
    WatchResponse.Builder response = response(watcher.id(), batch.next() - 1);
    for (ChangeEvent change : batch.changes()) {
      if (watcher.wants(change)) {
        response.addEvents(watcher.selection(change.revision()).event(change));
      }
    }
    cancelForbidden();
    if (response.getEventsCount() > 0 && isOpen(watcher)) {
      client.send(response.build());
    }
    watcher.seenUpTo(batch.next() - 1);
  }

  /** Sends a watch its next revision, or returns false if that is compacted or too large. */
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
    cancelForbidden();
    for (int i = 0; i < responses && isOpen(watcher); i++) {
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
    for (Watcher watcher : all()) {
      if (watcher.wantsProgress() && hasBegun(watcher)) {
        client.awaitReady();
        client.send(response(watcher.id()).build());
      }
    }
  }

  /** Ends all watches without a response. */
  @Override
  public void close() {
    subscription.close();
    memory.close();
  }
}
