package sys.storage.raft.node.watch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.state.ChangeEvent;
import sys.storage.raft.node.state.ChangesResult;
import sys.storage.raft.node.state.EtcdRangeReader;
import sys.storage.raft.node.state.KeyRange;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.command.EtcdFailure;

/**
 * The watches of one client stream. A new watch first reads the past events that it needs,
 * separately from the other watches. Once it has caught up, it shares their reads: each new change
 * is read once and delivered to all matching watches. Not thread-safe.
 */
public final class WatchMultiplexer {

  private static final long NO_ID = -1;

  private final KeyValueState state;
  private final WatchResponseSink client;
  private final int pieceBytes;
  private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
  private long nextId;

  /** The next revision to deliver to the watches that have caught up. */
  private long next;

  /**
   * Creates a stream without watches.
   *
   * @param pieceBytes a soft size limit: once it is reached, the response ends after the current
   *     revision. If the client accepts fragments, a response may also end in the middle of a
   *     revision
   */
  public WatchMultiplexer(KeyValueState state, WatchResponseSink client, int pieceBytes) {
    this.state = state;
    this.client = client;
    this.pieceBytes = pieceBytes;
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
        if (watchers.remove(id) != null) {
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
    watchers.put(id, watcher);
    client.send(response(id, newest).setCreated(true).build());
    if (request.getStartRevision() == EtcdRangeReader.FIRST_REVISION && oldest == start) {
      // This watch would miss no event, because only the empty store's revision was compacted.
      // Cancel it anyway, because etcd cancels every watch that starts below the compacted
      // revision.
      cancelCompacted(watcher, start);
    } else {
      catchUp(watcher);
    }
  }

  private void refuse(String reason) {
    client.send(response(NO_ID).setCreated(true).setCanceled(true).setCancelReason(reason).build());
  }

  /** Sends a watch the past events that it needs to catch up with the other watches. */
  private void catchUp(Watcher watcher) throws InterruptedException {
    while (watcher.next() < next && !client.isGone()) {
      client.awaitReady();
      switch (state.changes(watcher.range(), watcher.next(), pieceBytes, true)) {
        case ChangesResult.Events(List<ChangeEvent> events, long following) -> {
          send(watcher, events, following - 1);
          watcher.seenUpTo(following - 1);
        }
        case ChangesResult.Compacted(long oldest) -> {
          cancelCompacted(watcher, oldest);
          return;
        }
      }
    }
  }

  private void cancelCompacted(Watcher watcher, long oldest) {
    watchers.remove(watcher.id());
    client.send(
        response(watcher.id())
            .setCanceled(true)
            .setCompactRevision(oldest + EtcdRangeReader.FIRST_REVISION)
            .build());
  }

  /** Sends new events to all watches. */
  public void follow() throws InterruptedException {
    while (next <= state.revision() && !client.isGone()) {
      if (watchers.isEmpty()) {
        next = state.revision() + 1;
        return;
      }
      client.awaitReady();
      switch (state.changes(rangeOfAll(), next, pieceBytes, true)) {
        case ChangesResult.Events(List<ChangeEvent> events, long following) -> {
          for (Watcher watcher : List.copyOf(watchers.values())) {
            send(watcher, events, following - 1);
            watcher.seenUpTo(following - 1);
          }
          next = following;
        }
        case ChangesResult.Compacted(long oldest) -> {
          // The client fell behind compaction, and must read the keys again. Watches that are
          // already at or past the oldest revision continue.
          for (Watcher watcher : List.copyOf(watchers.values())) {
            if (watcher.next() < oldest) {
              cancelCompacted(watcher, oldest);
            }
          }
          next = oldest;
        }
      }
    }
  }

  private KeyRange rangeOfAll() {
    Collection<Watcher> all = watchers.values();
    return all.size() == 1 ? all.iterator().next().range() : KeyRange.ALL;
  }

  private void send(Watcher watcher, List<ChangeEvent> changes, long revision)
      throws InterruptedException {
    List<Event> events = new ArrayList<>();
    int bytes = 0;
    for (ChangeEvent change : changes) {
      Optional<Event> event = watcher.event(change);
      if (event.isPresent()) {
        // Send a fragment only when another event follows, because the last response must not be
        // marked as a fragment.
        if (watcher.takesFragments() && bytes > pieceBytes) {
          client.awaitReady();
          client.send(
              response(watcher.id(), revision).setFragment(true).addAllEvents(events).build());
          events.clear();
          bytes = 0;
        }
        events.add(event.get());
        bytes += event.get().getSerializedSize();
      }
    }
    if (!events.isEmpty()) {
      client.awaitReady();
      client.send(response(watcher.id(), revision).addAllEvents(events).build());
    }
  }

  /**
   * Sends a progress notification to each watch that requested such notifications and whose start
   * revision has been reached.
   */
  public void tellProgress() {
    for (Watcher watcher : watchers.values()) {
      if (watcher.wantsProgress() && hasBegun(watcher)) {
        client.send(response(watcher.id()).build());
      }
    }
  }
}
