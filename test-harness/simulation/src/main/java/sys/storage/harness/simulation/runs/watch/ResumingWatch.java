package sys.storage.harness.simulation.runs.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/**
 * A client that follows a set of keys through successive watches, each on any member. Each watch
 * starts after the last revision that the client has seen. The client records every response. Not
 * thread-safe.
 */
public final class ResumingWatch {

  private final String name;
  private final WatchedKeys keys;
  private final boolean takesFragments;
  private final List<Watched> ended = new ArrayList<>();
  private final List<Told> told = new ArrayList<>();
  private final List<Told.At> fragments = new ArrayList<>();
  private String where = "";
  private boolean open;

  /** The first revision that the client has not seen; 0 until it knows any revision. */
  private long next;

  /** The first revision that the current watch must deliver. */
  private long from;

  /**
   * @param from the first revision to follow; 0 for new changes only
   */
  public ResumingWatch(String name, WatchedKeys keys, boolean takesFragments, long from) {
    this.name = name;
    this.keys = keys;
    this.takesFragments = takesFragments;
    this.next = from;
  }

  /**
   * The request for the next watch.
   *
   * @param id the ID of the watch on its stream, greater than 0
   * @param member the name of the member that receives the request, for messages
   */
  public WatchRequest request(long id, String member) {
    end();
    open = true;
    where = member;
    from = next;
    return WatchRequest.newBuilder()
        .setCreateRequest(
            keys.request().setWatchId(id).setStartRevision(next).setFragment(takesFragments))
        .build();
  }

  /** Whether there is a watch, or a request for one. */
  public boolean isOpen() {
    return open;
  }

  /** The first revision that the client has not seen. */
  public long next() {
    return next;
  }

  /** Handles a response to the current watch, or a progress notification for its stream. */
  public void receive(WatchResponse answer) {
    long revision = answer.getHeader().getRevision();
    if (answer.getCompactRevision() > 0) {
      told.add(new Told.Compacted(answer.getCompactRevision()));
      next = answer.getCompactRevision();
      end();
    } else if (answer.getCanceled()) {
      throw new IllegalStateException(
          "%s is refused: %s".formatted(describe(), answer.getCancelReason()));
    } else if (answer.getCreated()) {
      if (next == 0) {
        next = revision + 1;
        from = next;
      }
    } else if (answer.getEventsCount() == 0) {
      told.add(new Told.Progress(revision));
      next = Math.max(next, revision + 1);
    } else {
      answer.getEventsList().forEach(event -> fragments.add(change(event)));
      if (!answer.getFragment()) {
        next = Math.max(next, fragments.getLast().revision() + 1);
        told.add(new Told.Events(fragments));
        fragments.clear();
      }
    }
  }

  private static Told.At change(Event event) {
    String key = event.getKv().getKey().toStringUtf8();
    return new Told.At(
        event.getKv().getModRevision(),
        new Change(
            key,
            event.getType() == Event.EventType.DELETE
                ? Optional.empty()
                : Optional.of(event.getKv().getValue().toStringUtf8())));
  }

  /** Ends the current watch, for example because its connection was closed. */
  public void end() {
    if (open) {
      ended.add(new Watched(describe(), keys, from, told));
    }
    open = false;
    told.clear();
    fragments.clear();
  }

  private String describe() {
    return "watch %d of %s at %s from revision %d".formatted(ended.size() + 1, name, where, from);
  }

  /** All watches that have ended, in order. */
  public List<Watched> watched() {
    return List.copyOf(ended);
  }
}
