package sys.storage.raft.etcdlink;

import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/**
 * A watch of all of etcd's keys. It avoids fragments, because etcd's work for a fragment grows with
 * the square of its events: one deletion of 60,000 keys would take half a minute. Only a backlog of
 * large values is read in fragments.
 */
final class RevisionWatch implements EtcdClient.Watch {
  /** A watch that is quiet for this share of the allowed silence checks its member. */
  private static final int CHECKS_PER_SILENCE = 5;

  /**
   * The limit of a response without fragments. Its parsed events take several times as much heap.
   */
  private static final int MAX_WHOLE_BYTES = 4 << 20;

  /** etcd sends a backlog in responses of this many revisions. */
  private static final int REVISIONS_PER_RESPONSE = 1_000;

  /** A fragment with this many events costs etcd about a third of a second. */
  private static final int MAX_EVENTS_IN_FRAGMENT = 5_000;

  private final EtcdConnection connection;
  private final RevisionAssembler revisions;
  private final ResponseHeader header;
  private Responses<WatchResponse> responses;

  /** The last revision that is read in fragments, while any are. */
  private OptionalLong fragmentsUntil = OptionalLong.empty();

  private long checkedNanos = System.nanoTime();
  private Optional<IOException> failure = Optional.empty();

  RevisionWatch(EtcdConnection connection, long first) throws IOException, InterruptedException {
    this.connection = connection;
    this.revisions = new RevisionAssembler(first);
    this.responses = start(connection, startRevision(), false);
    WatchResponse created = connection.answer(responses);
    this.header = created.getHeader();
    accept(created);
  }

  /**
   * Older releases of etcd accept a watch from exactly the compacted revision, but omit that
   * revision's deletions. A start one revision earlier makes them report the compaction.
   */
  private long startRevision() {
    return Math.max(1, revisions.awaited() - 1);
  }

  private static Responses<WatchResponse> start(
      EtcdConnection connection, long revision, boolean fragments)
      throws CallFailure, InterruptedException {
    var create =
        WatchCreateRequest.newBuilder()
            .setKey(EtcdConnection.ZERO)
            .setRangeEnd(EtcdConnection.ZERO)
            .setStartRevision(revision)
            .setFragment(fragments);
    return connection.start(
        WatchGrpc.getWatchMethod(),
        WatchRequest.newBuilder().setCreateRequest(create).build(),
        fragments ? EtcdConnection.MAX_RESPONSE_BYTES : MAX_WHOLE_BYTES);
  }

  private void restart(OptionalLong withFragmentsUntil) throws CallFailure, InterruptedException {
    responses.cancel();
    fragmentsUntil = withFragmentsUntil;
    responses = start(connection, startRevision(), fragmentsUntil.isPresent());
  }

  private Optional<WatchResponse> poll(long waitNanos) throws IOException, InterruptedException {
    try {
      return responses.poll(waitNanos);
    } catch (CallFailure e) {
      if (!e.isTooLarge() || fragmentsUntil.isPresent()) {
        throw e;
      }
    }
    long last =
        Math.min(
            connection.loggedIn(EtcdConnection::catchUp).getRevision(),
            startRevision() + REVISIONS_PER_RESPONSE - 1);
    if (keysBeforeStart() - keysAt(last) > MAX_EVENTS_IN_FRAGMENT) {
      throw tooManyEvents();
    }
    // A restart repeats the last revision, which may be too large by itself.
    restart(OptionalLong.of(Math.max(last, revisions.awaited())));
    return responses.poll(waitNanos);
  }

  private long keysBeforeStart() throws CallFailure, InterruptedException {
    try {
      return keysAt(Math.max(1, startRevision() - 1));
    } catch (CallFailure e) {
      if (!(e.translated() instanceof EtcdClient.Compacted)) {
        throw e;
      }
      // etcd can still serve a watch that starts at exactly its compacted revision.
      return keysAt(startRevision());
    }
  }

  private long keysAt(long revision) throws CallFailure, InterruptedException {
    var all =
        RangeRequest.newBuilder()
            .setKey(EtcdConnection.ZERO)
            .setRangeEnd(EtcdConnection.ZERO)
            .setCountOnly(true)
            .setRevision(revision);
    return connection.call(KVGrpc.getRangeMethod(), all.build()).getCount();
  }

  private static EtcdClient.TooLarge tooManyEvents() {
    return new EtcdClient.TooLarge("etcd has changed too many keys at once for a watch");
  }

  ResponseHeader header() {
    return header;
  }

  @Override
  public List<EtcdClient.Revision> next(Duration wait) throws IOException, InterruptedException {
    try {
      if (failure.isEmpty()) {
        receive(System.nanoTime() + wait.toNanos());
      }
    } catch (IOException e) {
      failure = Optional.of(e instanceof CallFailure call ? call.translated() : e);
    }
    // The revisions before a failure are valid, and etcd may not be there to send them again.
    if (revisions.isEmpty() && failure.isPresent()) {
      throw failure.get();
    }
    return revisions.takeBatch();
  }

  private void receive(long deadlineNanos) throws IOException, InterruptedException {
    while (!revisions.hasFullBatch()) {
      Optional<WatchResponse> response =
          poll(revisions.isEmpty() ? deadlineNanos - System.nanoTime() : 0);
      if (response.isEmpty()) {
        break;
      }
      accept(response.get());
    }
    long quietNanos = Math.min(responses.silentNanos(), System.nanoTime() - checkedNanos);
    if (revisions.isEmpty() && quietNanos > connection.silence().toNanos() / CHECKS_PER_SILENCE) {
      // A dead connection and a member that applies nothing look like an idle etcd.
      var _ = connection.loggedIn(EtcdConnection::catchUp);
      checkedNanos = System.nanoTime();
    }
  }

  private void accept(WatchResponse response) throws IOException, InterruptedException {
    if (response.getCompactRevision() > 0) {
      throw new EtcdClient.Compacted(
          "etcd has compacted its history up to revision " + response.getCompactRevision());
    }
    if (response.getCanceled()) {
      throw new CallFailure(
          connection.url(),
          Status.ABORTED.withDescription("etcd ended the watch: " + response.getCancelReason()));
    }
    if (response.getFragment() && response.getEventsCount() > MAX_EVENTS_IN_FRAGMENT) {
      throw tooManyEvents();
    }
    revisions.add(response);
    if (!response.getFragment() && revisions.awaited() > fragmentsUntil.orElse(Long.MAX_VALUE)) {
      restart(OptionalLong.empty());
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
