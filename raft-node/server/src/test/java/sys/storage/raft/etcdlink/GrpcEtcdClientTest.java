package sys.storage.raft.etcdlink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.etcdlink.ScriptedEtcd.HEADER;
import static sys.storage.raft.server.testing.EtcdClient.bytes;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient.Probe.Outcome;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthenticateResponse;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseLeasesResponse;
import sys.storage.raft.etcd.api.LeaseStatus;
import sys.storage.raft.etcd.api.LeaseTimeToLiveResponse;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.SnapshotResponse;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchResponse;

class GrpcEtcdClientTest {
  private final ScriptedEtcd etcd = new ScriptedEtcd();
  private final GrpcEtcdClient client = client(PATIENCE, etcd.url());

  GrpcEtcdClientTest() throws IOException {}

  @AfterEach
  void close() {
    client.close();
    etcd.close();
  }

  private static GrpcEtcdClient client(Duration silence, String... urls) throws IOException {
    return new GrpcEtcdClient(PrimaryAccess.of("1", List.of(urls)).toEtcd(), silence);
  }

  private static String nobody() {
    return "http://127.0.0.1:" + FreePorts.next();
  }

  private static RangeResponse refuse(String text) {
    throw Status.UNAVAILABLE.withDescription("etcdserver: " + text).asRuntimeException();
  }

  private static WatchResponse events(boolean fragment, int valueBytes, long... revisions) {
    var response = WatchResponse.newBuilder().setFragment(fragment);
    ByteString value = ByteString.copyFrom(new byte[valueBytes]);
    for (long revision : revisions) {
      response.addEvents(
          Event.newBuilder().setKv(KeyValue.newBuilder().setModRevision(revision).setValue(value)));
    }
    return response.build();
  }

  @Test
  void aCallPassesOverAStoppedMemberAndOneWithoutALeader() throws Exception {
    try (var leaderless = new ScriptedEtcd();
        var all = client(PATIENCE, nobody(), leaderless.url(), etcd.url())) {
      leaderless.answer(KVGrpc.getRangeMethod(), _ -> refuse("no leader"));
      assertThat(all.head()).isEqualTo(new EtcdClient.Head(7, 5));
      etcd.close();
      assertThatThrownBy(all::head)
          .isInstanceOf(PrimaryClient.Refused.class)
          .hasMessageContainingAll(leaderless.url(), "no leader", "etcdctl endpoint status");
    }
  }

  @Test
  void noAlarmIsRaisedInAnotherCluster() throws Exception {
    var _ = client.head();
    etcd.answerReads(HEADER.toBuilder().setClusterId(8).build());
    assertThatThrownBy(() -> client.raiseAlarm(1)).hasMessageContaining("cluster 8, and not to 7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid auth token", "revision of auth store is old"})
  void aRefusedTokenIsReplaced(String refusal) throws Exception {
    var logins = new AtomicInteger();
    etcd.answer(
        AuthGrpc.getAuthenticateMethod(),
        _ -> AuthenticateResponse.newBuilder().setToken("t" + logins.incrementAndGet()).build());
    etcd.answer(
        KVGrpc.getRangeMethod(),
        _ -> etcd.token.equals("t2") ? RangeResponse.getDefaultInstance() : refuse(refusal));
    Optional<String> none = Optional.empty();
    var access =
        new PrimaryAccess(
            "1",
            List.of(etcd.url()),
            Optional.of(new Login("root", "p")),
            none,
            none,
            none,
            Optional.empty(),
            Optional.empty());
    try (var root = new GrpcEtcdClient(access, PATIENCE)) {
      var _ = root.head();
      var _ = root.head();
    }
    assertThat(logins).hasValue(2);
  }

  @Test
  void leasesAreListedOnlyByAMemberThatHasCaughtUp() throws Exception {
    var member = new AtomicLong(3);
    etcd.answer(
        LeaseGrpc.getLeaseLeasesMethod(),
        _ ->
            LeaseLeasesResponse.newBuilder()
                .setHeader(HEADER.toBuilder().setMemberId(member.decrementAndGet()))
                .addLeases(LeaseStatus.newBuilder().setID(member.get()))
                .build());
    assertThat(client.leaseIds()).containsExactly(HEADER.getMemberId());
  }

  @Test
  void anExpiredLeaseIsToldFromAnUnknownOne() throws Exception {
    etcd.answer(
        LeaseGrpc.getLeaseTimeToLiveMethod(),
        asked ->
            LeaseTimeToLiveResponse.newBuilder()
                .setID(asked.getID())
                .setTTL(-1)
                .setGrantedTTL(asked.getID() == 70 ? 9 : 0)
                .build());
    assertThat(client.leases(LongStream.range(1, 80).boxed().toList()))
        .containsExactly(new EtcdClient.Lease(70, 9, -1));
  }

  @Test
  void aPageShrinksUntilItFits() throws Exception {
    var large = KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20])).build();
    etcd.answer(
        KVGrpc.getRangeMethod(),
        asked ->
            RangeResponse.newBuilder()
                .addAllKvs(Collections.nCopies((int) asked.getLimit(), large))
                .build());
    assertThat(client.range(RangeRequest.newBuilder().setLimit(5).build()).getKvsCount())
        .isEqualTo(2);
  }

  @Test
  void aWatchReturnsOnlyWholeRevisions() throws Exception {
    var stream = etcd.acceptWatches();
    try (var watch = client.watch(3)) {
      stream.get().sendMessage(events(true, 0, 2, 3, 4));
      assertThat(watch.next(PATIENCE)).extracting(EtcdClient.Revision::number).containsExactly(3L);
      stream.get().sendMessage(events(true, 0, 4, 5));
      stream.get().sendMessage(WatchResponse.newBuilder().setCompactRevision(9).build());
      assertThat(watch.next(PATIENCE))
          .containsExactly(new EtcdClient.Revision(4, events(true, 0, 4, 4).getEventsList()));
      assertThatThrownBy(() -> watch.next(PATIENCE)).isInstanceOf(EtcdClient.Compacted.class);
    }
  }

  @Test
  void aRevisionCannotFillTheHeap() {
    var revisions = new RevisionAssembler(1);
    var large = events(true, RevisionAssembler.MAX_REVISION_BYTES / 4, 2, 2, 2, 2);
    assertThatThrownBy(() -> revisions.add(large)).isInstanceOf(EtcdClient.TooLarge.class);
  }

  @Test
  void etcdWaitsForASlowReaderWhileOtherCallsGoOn() throws Exception {
    var stream = etcd.acceptWatches();
    try (var watch = client.watch(1)) {
      for (int revision = 1; revision <= 8; revision++) {
        stream.get().sendMessage(events(false, 1 << 20, revision));
      }
      for (long revision = 1; revision <= 8; revision++) {
        assertThat(client.head().revision()).isEqualTo(5);
        if (revision <= 4) {
          assertThat(stream.get().isReady()).isFalse();
        }
        assertThat(watch.next(PATIENCE))
            .extracting(EtcdClient.Revision::number)
            .containsExactly(revision);
      }
    }
  }

  @Test
  void aQuietWatchEndsIfItsMemberNoLongerAnswers() throws Exception {
    var _ = etcd.acceptWatches();
    try (var hasty = client(Duration.ofMillis(300), etcd.url());
        var watch =
            await().atMost(PATIENCE).ignoreExceptions().until(() -> hasty.watch(1), _ -> true)) {
      etcd.serve(KVGrpc.getRangeMethod(), (_, _) -> {});
      assertThatThrownBy(() -> watch.next(Duration.ofMillis(100)))
          .hasMessageContaining("no answer for 300 ms");
    }
  }

  @Test
  void aSnapshotThatEndsEarlyFails() throws Exception {
    etcd.answer(
        MaintenanceGrpc.getSnapshotMethod(),
        _ -> SnapshotResponse.newBuilder().setBlob(bytes("abc")).setRemainingBytes(5).build());
    try (var snapshot = client.snapshot()) {
      assertThat(snapshot.bytes()).isEqualTo(3 + 5 + 32);
      assertThatThrownBy(snapshot.body()::readAllBytes).hasMessageContaining("ended early");
    }
  }

  @Test
  void anAbortedCallTriesNoOtherEndpoint() throws Exception {
    try (var other = new ScriptedEtcd();
        var both = client(PATIENCE, etcd.url(), other.url())) {
      etcd.serve(KVGrpc.getRangeMethod(), (_, _) -> both.abort());
      assertThatThrownBy(both::head).hasMessageContaining("aborted");
      etcd.answerReads(HEADER);
      assertThat(both.head().revision()).isEqualTo(5);
    }
  }

  @Test
  void anAbortedWatchDoesNotBlameTheNetwork() throws Exception {
    var _ = etcd.acceptWatches();
    try (var watch = client.watch(1)) {
      client.abort();
      assertThatThrownBy(() -> watch.next(PATIENCE)).hasMessageContaining("has aborted its call");
    }
  }

  @Test
  void aProbeTellsAnAnswerFromARefusalAndFromSilence() throws Exception {
    var _ = etcd.acceptWatches();
    var probes = client.probe(List.of(etcd.url(), nobody(), "unix://etcd:0"), PATIENCE);
    assertThat(probes)
        .extracting(EtcdClient.Probe::outcome)
        .containsExactly(Outcome.ANSWERED, Outcome.REFUSED, Outcome.TIMED_OUT);
    assertThat(probes.getFirst().clusterId()).hasValue(7);

    Status learner =
        Status.UNAVAILABLE.withDescription("etcdserver: rpc not supported for learner");
    etcd.serve(WatchGrpc.getWatchMethod(), (_, call) -> call.close(learner, new Metadata()));
    assertThat(outcome(PATIENCE)).isEqualTo(Outcome.ANSWERED);
    etcd.serve(WatchGrpc.getWatchMethod(), (_, _) -> {});
    assertThat(outcome(Duration.ofMillis(50))).isEqualTo(Outcome.TIMED_OUT);
  }

  private Outcome outcome(Duration timeout) throws InterruptedException {
    return client.probe(List.of(etcd.url()), timeout).getFirst().outcome();
  }

  @Test
  void aLargeMetricIsReadExactly() {
    assertThat(EtcdMetricsReader.value("# TYPE a gauge\nab 1\na 1.234567e+06\n", "a "))
        .hasValue(1_234_567);
  }

  @Test
  void aClosedPortIsNoRefusalWhileEtcdStillServesItsStreams() throws Exception {
    var _ = etcd.acceptWatches();
    List<String> url = List.of(etcd.url());
    assertThat(outcome(PATIENCE)).isEqualTo(Outcome.ANSWERED);
    etcd.closePort();
    await()
        .atMost(PATIENCE)
        .until(() -> client.probe(url, PATIENCE).getFirst().outcome() == Outcome.STILL_CONNECTED);
    etcd.close();
    await()
        .atMost(PATIENCE)
        .until(() -> client.probe(url, PATIENCE).getFirst().outcome() == Outcome.REFUSED);
  }
}
