package sys.storage.raft.server.etcd;

import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;

/** Uses locks, elections and leases, in a calm cluster and during faults. */
final class CoordinationScript {

  /** Longer than any timeout of a request, in etcd and in RaftCluster. */
  private static final Duration OUTAGE = Duration.ofSeconds(14);

  private static final int LEASES = 6;

  private final ThreeMembers cluster;
  private final String firstLeader;
  private final Transcript log;

  private CoordinationScript(ThreeMembers cluster, String firstLeader) {
    this.cluster = cluster;
    this.firstLeader = firstLeader;
    cluster.moveLeaderTo(firstLeader);
    this.log =
        new Transcript(
            cluster.client(ThreeMembers.OWN).channel(),
            cluster.status(ThreeMembers.OWN).getHeader().getMemberId());
  }

  /** Returns all responses of a new cluster. */
  static List<String> run(ThreeMembers cluster, String firstLeader) throws Exception {
    var script = new CoordinationScript(cluster, firstLeader);
    script.leases();
    script.locks();
    script.elections();
    script.refusals();
    script.faults();
    return script.log.lines();
  }

  private void leases() {
    log.heading("leases");
    for (int id = 1; id <= LEASES; id++) {
      log.call(LeaseGrpc.getLeaseGrantMethod(), "ID: %d TTL: 1000".formatted(id));
    }
    log.call(LeaseGrpc.getLeaseGrantMethod(), "ID: 1 TTL: 1000");
    log.call(LeaseGrpc.getLeaseGrantMethod(), "ID: -7 TTL: 1000");
    log.call(LeaseGrpc.getLeaseGrantMethod(), "ID: 8 TTL: 9000000001");
    log.call(KVGrpc.getPutMethod(), "key: 'leased' lease: -7");
    timeToLive("ID: -7 keys: true");
    timeToLive("ID: 99 keys: true");
    log.call(LeaseGrpc.getLeaseKeepAliveMethod(), "ID: -7");
    log.call(LeaseGrpc.getLeaseKeepAliveMethod(), "ID: 99");
    log.call(LeaseGrpc.getLeaseRevokeMethod(), "ID: -7");
    log.call(LeaseGrpc.getLeaseRevokeMethod(), "ID: -7");
    listLeases();
  }

  private void timeToLive(String request) {
    log.begin(LeaseGrpc.getLeaseTimeToLiveMethod(), request)
        .next(text -> text.replaceAll(" TTL: (9\\d\\d|100\\d)", " TTL: about 1000"));
  }

  /** A follower of etcd lists leases in any order. */
  private void listLeases() {
    log.begin(LeaseGrpc.getLeaseLeasesMethod(), "")
        .next(text ->
            Arrays.stream(text.split(" leases ", -1)).sorted().collect(Collectors.joining(" ")));
  }

  /** Begins a call that has to wait, and returns once the queue has the given length. */
  private <Q extends Message, A extends Message> Transcript.Call<Q, A> queue(
      MethodDescriptor<Q, A> method, String name, String rest, int length) {
    Transcript.Call<Q, A> call = log.begin(method, "name: '%s' %s".formatted(name, rest));
    awaitLength(name, length);
    return call;
  }

  private void awaitLength(String name, int length) {
    RangeRequest queue =
        RangeRequest.newBuilder()
            .setKey(EtcdClient.bytes(name + "/"))
            .setRangeEnd(EtcdClient.bytes(name + "0"))
            .build();
    await("%d entries of %s".formatted(length, name))
        .atMost(TestCluster.PATIENCE)
        .ignoreExceptions()
        .until(() -> cluster.client(ThreeMembers.OWN).keys.range(queue).getCount() == length);
  }

  private void locks() {
    log.heading("locks");
    log.call(LockGrpc.getLockMethod(), "name: 'l' lease: 1");
    log.call(LockGrpc.getLockMethod(), "name: 'l' lease: 1");
    var second = queue(LockGrpc.getLockMethod(), "l", "lease: 2", 2);
    var cancelled = queue(LockGrpc.getLockMethod(), "l", "lease: 3", 3);
    var expired = queue(LockGrpc.getLockMethod(), "l", "lease: 6", 4);
    var last = queue(LockGrpc.getLockMethod(), "l", "lease: 4", 5);
    cancelled.cancel();
    awaitLength("l", 4);
    log.call(LeaseGrpc.getLeaseRevokeMethod(), "ID: 6");
    log.call(KVGrpc.getPutMethod(), "key: 'guarded' value: 'new'");
    second.state();
    log.call(LockGrpc.getUnlockMethod(), "key: 'l/1'");
    second.next();
    last.state();
    log.call(LockGrpc.getUnlockMethod(), "key: 'l/2'");
    expired.next();
    last.next();
    log.call(LockGrpc.getUnlockMethod(), "key: 'l/4'");
    log.call(LockGrpc.getUnlockMethod(), "key: 'l/4'");
    log.call(LockGrpc.getLockMethod(), "lease: 1");
  }

  private void elections() {
    log.heading("elections");
    log.call(ElectionGrpc.getLeaderMethod(), "name: 'e'");
    var observer = log.begin(ElectionGrpc.getObserveMethod(), "name: 'e'");
    log.call(ElectionGrpc.getCampaignMethod(), "name: 'e' lease: 1 value: 'a'");
    observer.next();
    String first = leaderKey("e", 1);
    var second = queue(ElectionGrpc.getCampaignMethod(), "e", "lease: 2 value: 'b'", 2);
    for (String value : List.of("a2", "a2", "a3")) {
      log.call(ElectionGrpc.getProclaimMethod(), first + " value: '%s'".formatted(value));
      observer.next();
    }
    log.call(ElectionGrpc.getCampaignMethod(), "name: 'e' lease: 1 value: 'a3'");
    log.call(ElectionGrpc.getCampaignMethod(), "name: 'e' lease: 1 value: 'a4'");
    observer.next();
    log.call(ElectionGrpc.getLeaderMethod(), "name: 'e'");
    log.call(ElectionGrpc.getResignMethod(), first);
    second.next();
    observer.next();
    log.call(ElectionGrpc.getResignMethod(), first);
    log.call(ElectionGrpc.getProclaimMethod(), first + " value: 'late'");
    log.call(ElectionGrpc.getResignMethod(), leaderKey("e", 2));
    log.call(ElectionGrpc.getCampaignMethod(), "name: 'e' lease: 3");
    observer.next();
    observer.cancel();
  }

  private String leaderKey(String name, int lease) {
    String key = name + "/" + lease;
    long created = cluster.client(ThreeMembers.OWN).get(key).getFirst().getCreateRevision();
    return "leader { name: '%s' key: '%s' rev: %d lease: %d }".formatted(name, key, created, lease);
  }

  private void refusals() {
    log.heading("refusals");
    log.call(LockGrpc.getLockMethod(), "name: 'l' lease: 99");
    log.call(LockGrpc.getUnlockMethod(), "");
    log.call(ElectionGrpc.getCampaignMethod(), "name: 'e' lease: 99");
    log.call(ElectionGrpc.getProclaimMethod(), "value: 'x'");
    log.call(ElectionGrpc.getProclaimMethod(), "leader { lease: 1 }");
    log.call(ElectionGrpc.getProclaimMethod(), leaderKey("e", 3).replace("lease: 3", "lease: 99"));
    log.call(ElectionGrpc.getResignMethod(), "");
    log.call(ElectionGrpc.getResignMethod(), "leader { lease: 1 }");
    log.call(WatchGrpc.getWatchMethod(), "create_request { key: 'k' start_revision: -1 }");
  }

  private void faults() throws Exception {
    log.heading("a new leader");
    log.call(LockGrpc.getLockMethod(), "name: 'f' lease: 1");
    var waiter = queue(LockGrpc.getLockMethod(), "f", "lease: 2", 2);
    var third = queue(LockGrpc.getLockMethod(), "f", "lease: 4", 3);
    var candidate = queue(ElectionGrpc.getCampaignMethod(), "e", "lease: 5 value: 'c'", 2);
    var observer = log.begin(ElectionGrpc.getObserveMethod(), "name: 'e'");
    observer.next();
    cluster.moveLeaderTo("n2");
    timeToLive("ID: 2 keys: true");
    log.call(LeaseGrpc.getLeaseKeepAliveMethod(), "ID: 2");
    cluster.moveLeaderTo(firstLeader);

    withoutQuorum();
    List.of(waiter, third, candidate, observer).forEach(Transcript.Call::state);

    log.heading("the quorum is back");
    cluster.regainQuorum();
    log.call(LockGrpc.getUnlockMethod(), "key: 'f/1'");
    waiter.next();
    log.call(LockGrpc.getUnlockMethod(), "key: 'f/2'");
    third.next();
    log.call(ElectionGrpc.getResignMethod(), leaderKey("e", 3));
    candidate.next();
    observer.next();
    timeToLive("ID: 5 keys: true");
  }

  private void withoutQuorum() throws Exception {
    log.heading("no quorum");
    var renewals = log.beginWithLeader(LeaseGrpc.getLeaseKeepAliveMethod(), "ID: 1");
    var watch = log.beginWithLeader(WatchGrpc.getWatchMethod(), "create_request { key: 'k' }");
    renewals.next();
    watch.next();
    cluster.loseQuorum();
    Instant end = Instant.now().plus(OUTAGE);

    log.beginWithLeader(KVGrpc.getPutMethod(), "key: 'k'").next();
    log.beginWithLeader(KVGrpc.getRangeMethod(), "key: 'k' serializable: true").next();
    log.beginWithLeader(LockGrpc.getLockMethod(), "name: 'x' lease: 1").next();
    log.beginWithLeader(ElectionGrpc.getObserveMethod(), "name: 'e'").next();
    log.call(
        KVGrpc.getTxnMethod(),
        "compare { key: 'guarded' target: VALUE value: 'new' } success { request_range { key: 'guarded' serializable: true } }");
    listLeases();
    log.begin(ClusterGrpc.getMemberListMethod(), "")
        .next(text -> text.split("members \\{", -1).length - 1 + " members");
    // Which of "no leader" and "request timed out" etcd reports depends on timing.
    List.of(
            log.begin(ClusterGrpc.getMemberListMethod(), "linearizable: true"),
            log.begin(KVGrpc.getTxnMethod(), "success { request_range { key: 'guarded' } }"),
            log.begin(LeaseGrpc.getLeaseTimeToLiveMethod(), "ID: 1"),
            log.begin(LeaseGrpc.getLeaseKeepAliveMethod(), "ID: 1"))
        .forEach(call -> call.next(text -> text.replaceAll("^[A-Z]+: .*", "fails")));
    renewals.next();
    watch.next();
    Thread.sleep(Duration.between(Instant.now(), end));
  }
}
