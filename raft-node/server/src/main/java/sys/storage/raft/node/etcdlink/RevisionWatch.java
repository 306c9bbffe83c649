package sys.storage.raft.node.etcdlink;

import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.standby.etcd.EtcdClient;

/** A watch of all of etcd's keys. */
final class RevisionWatch implements EtcdClient.Watch {
  /** A watch that is quiet for this share of the allowed silence checks its member. */
  private static final int CHECKS_PER_SILENCE = 5;

  private final EtcdConnection connection;
  private final Responses<WatchResponse> responses;
  private final RevisionAssembler revisions;
  private final ResponseHeader header;
  private long checkedNanos = System.nanoTime();
  private Optional<IOException> failure = Optional.empty();

  RevisionWatch(EtcdConnection connection, long first) throws IOException, InterruptedException {
    // Older releases of etcd accept a watch from exactly the compacted revision, but omit that
    // revision's deletions. A start one revision earlier makes them report the compaction.
    var create =
        WatchCreateRequest.newBuilder()
            .setKey(EtcdConnection.ZERO)
            .setRangeEnd(EtcdConnection.ZERO)
            .setStartRevision(Math.max(1, first - 1))
            .setFragment(true);
    this.connection = connection;
    this.revisions = new RevisionAssembler(first);
    this.responses =
        connection.start(
            WatchGrpc.getWatchMethod(),
            WatchRequest.newBuilder().setCreateRequest(create).build(),
            EtcdConnection.MAX_RESPONSE_BYTES);
    WatchResponse created = connection.answer(responses);
    this.header = created.getHeader();
    accept(created);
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
          responses.poll(revisions.isEmpty() ? deadlineNanos - System.nanoTime() : 0);
      if (response.isEmpty()) {
        break;
      }
      accept(response.get());
    }
    long quietNanos = Math.min(responses.silentNanos(), System.nanoTime() - checkedNanos);
    if (revisions.isEmpty() && quietNanos > connection.silence().toNanos() / CHECKS_PER_SILENCE) {
      // A dead connection and a member that applies nothing look like an idle etcd.
      var unused = connection.loggedIn(EtcdConnection::catchUp);
      checkedNanos = System.nanoTime();
    }
  }

  private void accept(WatchResponse response) throws IOException {
    if (response.getCompactRevision() > 0) {
      throw new EtcdClient.Compacted(
          "etcd has compacted its history up to revision " + response.getCompactRevision());
    }
    if (response.getCanceled()) {
      throw new CallFailure(
          connection.url(),
          Status.ABORTED.withDescription("etcd ended the watch: " + response.getCancelReason()));
    }
    revisions.add(response);
  }

  @Override
  public void close() {
    connection.close();
  }
}
