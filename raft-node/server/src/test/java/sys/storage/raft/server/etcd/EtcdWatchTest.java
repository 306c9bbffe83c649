package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCancelRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchProgressRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.SharedCluster;

/** Watches of the etcd API. */
class EtcdWatchTest extends SharedCluster {

  private static WatchRequest watch(WatchCreateRequest.Builder request) {
    return WatchRequest.newBuilder().setCreateRequest(request).build();
  }

  @Test
  void aWatchShowsWhatHappenedAndWhatHappens() throws Exception {
    EtcdClient client = cluster().etcd(cluster().follower());
    long first = client.put("watched/a", "1");
    client.put("other", "1");
    client.put("watched/a", "2");

    var inbox = new Inbox<WatchResponse>();
    StreamObserver<WatchRequest> requests = WatchGrpc.newStub(client.channel()).watch(inbox);
    requests.onNext(
        watch(
            WatchCreateRequest.newBuilder()
                .setKey(bytes("watched/"))
                .setRangeEnd(bytes("watched0"))
                .setStartRevision(first)
                .setPrevKv(true)));
    WatchResponse created = inbox.next();
    assertThat(created.getCreated()).isTrue();

    var events = new ArrayList<Event>();
    while (events.size() < 2) {
      events.addAll(inbox.next().getEventsList());
    }
    client.keys.deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("watched/a")).build());
    events.addAll(inbox.next().getEventsList());
    assertThat(events)
        .extracting(Event::getType, event -> event.getPrevKv().getValue().toStringUtf8())
        .containsExactly(
            tuple(Event.EventType.PUT, ""),
            tuple(Event.EventType.PUT, "1"),
            tuple(Event.EventType.DELETE, "2"));

    requests.onNext(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(created.getWatchId()))
            .build());
    assertThat(inbox.next().getCanceled()).isTrue();
  }

  @Test
  void aWatchOfWhatWasCompactedSaysWhereItMayBegin() throws Exception {
    EtcdClient client = cluster().etcd(cluster().follower());
    client.put("compacted", "1");
    long newest = client.put("compacted", "2");
    client.keys.compact(CompactionRequest.newBuilder().setRevision(newest).build());
    await().until(() -> client.get("compacted").size() == 1);

    var inbox = new Inbox<WatchResponse>();
    StreamObserver<WatchRequest> requests = WatchGrpc.newStub(client.channel()).watch(inbox);
    requests.onNext(
        watch(WatchCreateRequest.newBuilder().setKey(bytes("compacted")).setStartRevision(1)));
    assertThat(inbox.next().getCreated()).isTrue();
    WatchResponse end = inbox.next();
    assertThat(end.getCanceled()).isTrue();
    assertThat(end.getCompactRevision()).isEqualTo(newest);

    // Clients go on from there, and see what happened at that very revision.
    requests.onNext(
        watch(WatchCreateRequest.newBuilder().setKey(bytes("compacted")).setStartRevision(newest)));
    assertThat(inbox.next().getCreated()).isTrue();
    assertThat(inbox.next().getEventsList())
        .extracting(event -> event.getKv().getValue().toStringUtf8())
        .containsExactly("2");
  }

  private StreamObserver<WatchRequest> watch(
      Inbox<WatchResponse> inbox, WatchCreateRequest.Builder request) throws InterruptedException {
    EtcdClient client = cluster().etcd(cluster().leader());
    StreamObserver<WatchRequest> requests = WatchGrpc.newStub(client.channel()).watch(inbox);
    requests.onNext(watch(request));
    assertThat(inbox.next().getCreated()).isTrue();
    return requests;
  }

  @Test
  void aStreamThatIsNotReadDelaysNoOtherStream() throws Exception {
    EtcdClient client = cluster().etcd(cluster().leader());
    var request = WatchCreateRequest.newBuilder().setKey(bytes("unread"));
    ClientCall<WatchRequest, WatchResponse> unread =
        client.channel().newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    unread.start(new ClientCall.Listener<>() {}, new Metadata());
    unread.sendMessage(watch(request));
    var inbox = new Inbox<WatchResponse>();
    watch(inbox, request);

    try {
      // The values exceed the client's largest flow-control window of 8 MiB.
      for (int i = 0; i < 200; i++) {
        long revision = client.put("unread", "x".repeat(50_000));
        assertThat(inbox.next().getEvents(0).getKv().getModRevision()).isEqualTo(revision);
      }
    } finally {
      unread.cancel("the test has ended", null);
    }
  }

  /** So do grpcurl, and programs in Rust that let go of what they send by. */
  @Test
  void aClientThatEndsItsRequestsGoesOnWatching() throws Exception {
    var inbox = new Inbox<WatchResponse>();
    watch(inbox, WatchCreateRequest.newBuilder().setKey(bytes("half"))).onCompleted();
    EtcdClient client = cluster().etcd(cluster().leader());
    for (String value : List.of("1", "2")) {
      client.put("half", value);
      assertThat(inbox.next().getEvents(0).getKv().getValue()).isEqualTo(bytes(value));
    }
  }

  /** Clients show what they have when a piece says that no other follows. */
  @Test
  void theLastPieceOfFragmentsIsMarked() throws Exception {
    EtcdClient client = cluster().etcd(cluster().leader());
    var transaction = TxnRequest.newBuilder();
    for (int i = 0; i < 4; i++) {
      var put =
          PutRequest.newBuilder().setKey(bytes("large/" + i)).setValue(bytes("x".repeat(50_000)));
      transaction.addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }
    long revision = client.keys.txn(transaction.build()).getHeader().getRevision();

    var inbox = new Inbox<WatchResponse>();
    watch(
        inbox,
        WatchCreateRequest.newBuilder()
            .setKey(bytes("large/"))
            .setRangeEnd(bytes("large0"))
            .setStartRevision(revision)
            .setFragment(true));
    var events = new ArrayList<Event>();
    WatchResponse piece;
    do {
      piece = inbox.next();
      events.addAll(piece.getEventsList());
      assertThat(piece.getFragment()).isEqualTo(events.size() < 4);
    } while (piece.getFragment());
    assertThat(events).hasSize(4);
  }

  /** A kube-apiserver would take an older state for the newest, and show old events again. */
  @Test
  void progressIsToldWhenItIsTrueForEachWatch() throws Exception {
    EtcdClient client = cluster().etcd(cluster().leader());
    long revision = client.put("progress", "1");
    var inbox = new Inbox<WatchResponse>();
    StreamObserver<WatchRequest> requests =
        watch(inbox, WatchCreateRequest.newBuilder().setKey(bytes("progress")));
    var progress =
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();
    requests.onNext(progress);
    WatchResponse told = inbox.next();
    assertThat(told.getWatchId()).isEqualTo(-1);
    assertThat(told.getHeader().getRevision()).isGreaterThanOrEqualTo(revision);

    requests.onNext(
        watch(
            WatchCreateRequest.newBuilder()
                .setKey(bytes("later"))
                .setStartRevision(revision + 1_000)));
    assertThat(inbox.next().getCreated()).isTrue();
    requests.onNext(progress);
    client.put("progress", "2");
    assertThat(inbox.next().getEventsCount()).as("no progress before it").isEqualTo(1);
  }
}
