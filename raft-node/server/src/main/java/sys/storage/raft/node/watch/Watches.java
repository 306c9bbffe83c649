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
import sys.storage.raft.node.state.Changes;
import sys.storage.raft.node.state.EtcdRange;
import sys.storage.raft.node.state.KeyRange;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.command.EtcdFailure;

/**
 * All watches of one client connection: brings each new one up to date, and then reads what happens
 * once for all of them. One thread at a time.
 */
public final class Watches {

  private static final long NO_ID = -1;

  private final KeyValueState state;
  private final WatchingClient client;
  private final int pieceBytes;
  private final Map<Long, Watcher> watchers = new LinkedHashMap<>();
  private long nextId;

  /** The next revision that all watches that are up to date have to see. */
  private long next;

  /**
   * @param pieceBytes an answer ends with the revision that reaches this size, or in the middle of
   *     one for clients that take fragments
   */
  public Watches(KeyValueState state, WatchingClient client, int pieceBytes) {
    this.state = state;
    this.client = client;
    this.pieceBytes = pieceBytes;
    this.next = state.revision() + 1;
  }

  /** How many there are. */
  public int count() {
    return watchers.size();
  }

  private WatchResponse.Builder response(long id) {
    return response(id, next - 1);
  }

  private WatchResponse.Builder response(long id, long revision) {
    return WatchResponse.newBuilder()
        .setHeader(client.header(revision + EtcdRange.FIRST_REVISION))
        .setWatchId(id);
  }

  /** Does what the client asks for. */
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
        // It speaks for all watches of the stream.
        if (!watchers.isEmpty() && watchers.values().stream().allMatch(this::hasBegun)) {
          client.send(response(NO_ID).build());
        }
      }
      case REQUESTUNION_NOT_SET -> {}
    }
  }

  /** A watch that begins later has no progress yet: its client would take the future for past. */
  private boolean hasBegun(Watcher watcher) {
    return watcher.hasBegun(next - 1 + EtcdRange.FIRST_REVISION);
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
    // Nothing happened at the revision of the empty store.
    long start = Math.max(1, request.getStartRevision() - EtcdRange.FIRST_REVISION);
    // A watch goes on when its user loses the right: so it is in etcd.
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
    if (request.getStartRevision() == EtcdRange.FIRST_REVISION && oldest == start) {
      // No event is missing here, but etcd cancels every watch from below the compacted revision.
      cancelCompacted(watcher, start);
    } else {
      catchUp(watcher);
    }
  }

  private void refuse(String reason) {
    client.send(response(NO_ID).setCreated(true).setCanceled(true).setCancelReason(reason).build());
  }

  /** Shows a watch what happened before the others' position. */
  private void catchUp(Watcher watcher) throws InterruptedException {
    while (watcher.next() < next && !client.isGone()) {
      client.awaitReady();
      switch (state.changes(watcher.range(), watcher.next(), pieceBytes, true)) {
        case Changes.Events(List<ChangeEvent> events, long following) -> {
          send(watcher, events, following - 1);
          watcher.seenUpTo(following - 1);
        }
        case Changes.Compacted(long oldest) -> {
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
            .setCompactRevision(oldest + EtcdRange.FIRST_REVISION)
            .build());
  }

  /** Shows all watches what is new. */
  public void follow() throws InterruptedException {
    while (next <= state.revision() && !client.isGone()) {
      if (watchers.isEmpty()) {
        next = state.revision() + 1;
        return;
      }
      client.awaitReady();
      switch (state.changes(rangeOfAll(), next, pieceBytes, true)) {
        case Changes.Events(List<ChangeEvent> events, long following) -> {
          for (Watcher watcher : List.copyOf(watchers.values())) {
            send(watcher, events, following - 1);
            watcher.seenUpTo(following - 1);
          }
          next = following;
        }
        case Changes.Compacted(long oldest) -> {
          // The client was too slow: it has to read anew, but for watches that began later.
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
        // Clients wait for a last piece that does not say that more follows.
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

  /** Tells the watches that want it how far they have come although nothing has happened. */
  public void tellProgress() {
    for (Watcher watcher : watchers.values()) {
      if (watcher.wantsProgress() && hasBegun(watcher)) {
        client.send(response(watcher.id()).build());
      }
    }
  }
}
