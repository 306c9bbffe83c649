package sys.storage.raft.server.peers.standbylink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;

/** Two clusters of real members: copying, refusals, and both kinds of promotion. */
@Tag("long")
class StandbyTest {

  private static final PrimaryAccess NOWHERE =
      PrimaryAccess.of("nowhere", List.of("http://127.0.0.1:1"));

  private final Path root;

  StandbyTest(@TempDir Path root) {
    this.root = root;
  }

  private Region region(String name, int voters) throws IOException {
    return Region.of(root.resolve(name), voters);
  }

  @Test
  void aStandbyServesLocalReadsAndNamesThePrimaryForAllElse() throws Exception {
    try (Region primary = region("a", 1);
        Region standby = region("b", 3)) {
      long before = primary.etcd().put("before", "x".repeat(1_400_000));
      standby.follow(primary);
      standby.awaitCopyOf(primary);
      long after = primary.etcd().put("after", "1");
      standby.awaitCopyOf(primary);

      assertThat(after).isEqualTo(before + 1);
      String address = primary.endpoints().getFirst();
      for (TestNode node : standby.cluster().nodes()) {
        URI key = node.api().resolve("/kv/after");
        assertThat(Http.get(URI.create(key + "?consistency=local")).statusCode()).isEqualTo(200);
        assertThat(List.of(Http.get(key), Http.put(key, "2")))
            .allSatisfy(refused -> {
              assertThat(refused.statusCode()).isEqualTo(503);
              assertThat(refused.body()).contains("\"standby\"", address);
            });
        EtcdClient etcd = standby.cluster().etcd(node);
        assertThatThrownBy(() -> etcd.put("after", "2")).hasMessageContaining(address);
        assertThatThrownBy(() -> etcd.get("after")).hasMessageContaining(address);
      }
      var _ =
          standby.awaitStatus(it ->
              it.copying()
                  .filter(copying -> copying.delayRevisions() == 0)
                  .flatMap(Copying::delayMillis)
                  .isPresent());
    }
  }

  @Test
  void aPlannedSwitchKeepsRevisionsAndSessionsAndClientsFollowIt() throws Exception {
    try (Region a = region("a", 3);
        Region b = region("b", 1);
        var client = client(a, b)) {
      b.follow(a);
      b.awaitCopyOf(a);
      Region primary = a;
      Region standby = b;
      for (int round = 1; round <= 4; round++) {
        String[] session = {
          KvHeaders.CLIENT_ID, UUID.randomUUID().toString(), KvHeaders.SEQUENCE, "1"
        };
        var _ = client.put("round", new byte[] {(byte) round});
        String first = Http.put(key(primary, "once"), "v", session).body();
        long revision = primary.cluster().status().revision();

        assertThat(standby.promote()).isEqualTo(new StandbyStatus.Promotion(revision, true, true));

        assertThat(primary.status().role()).isEqualTo(StandbyStatus.FENCED);
        assertThat(Http.put(key(primary, "late"), "v").body()).contains("has taken over");
        assertThat(Http.put(key(standby, "once"), "v", session).body())
            .as("a retry of %s", first)
            .contains("\"revision\":" + revision + ",");
        assertThat(client.get("round", Consistency.LINEARIZABLE)).isInstanceOf(Outcome.Done.class);
        assertThat(client.put("next", "v".getBytes(UTF_8))).isInstanceOf(Outcome.Done.class);
        assertThat(standby.cluster().status().revision()).isEqualTo(revision + 1);
        primary.follow(standby);
        primary.awaitCopyOf(standby);
        assertThat(primary.status().diverged()).isEmpty();
        Region former = primary;
        primary = standby;
        standby = former;
      }
      assertThat(a.status().epoch()).isEqualTo(5);
    }
  }

  private static KvClient client(Region... regions) {
    List<URI> endpoints =
        Stream.of(regions).flatMap(it -> it.endpoints().stream()).map(URI::create).toList();
    return new KvClient(
        new KvClientOptions(
            endpoints, Duration.ofMinutes(2), Patience.stretched(Duration.ofSeconds(3))));
  }

  private static URI key(Region region, String key) {
    return region.cluster().leader().api().resolve("/kv/" + key);
  }

  @Test
  void aFormerPrimaryIsFencedAndItsLastWritesAreSaved() throws Exception {
    try (Region a = region("a", 1);
        Region b = region("b", 1)) {
      var _ = a.etcd().put("both", "1");
      b.follow(a);
      b.awaitCopyOf(a);
      b.tell(NOWHERE);
      b.awaitCopying(Copying.DISCONNECTED, "127.0.0.1:1");
      long lost = a.etcd().put("only-a", "zwölf");
      a.cluster().stop("n0");

      b.beginPromotion();
      b.confirmTakeover();
      assertThat(b.awaitPromotion()).isEqualTo(new StandbyStatus.Promotion(1, false, false));
      assertThat(b.etcd().put("only-b", "1")).as("a revision is never reused").isGreaterThan(lost);

      RaftMember returned = a.cluster().start("n0").process().node().member().orElseThrow();
      await()
          .atMost(PATIENCE)
          .until(
              () ->
                  returned
                      .admission()
                      .writeRefusal()
                      .map(RetryableRefusal::text)
                      .orElse("accepted"),
              text -> text.contains("checks whether a standby has taken over"));
      b.tell(a);
      var fenced = b.awaitStatus(it -> it.promotion().orElseThrow().formerFenced());
      assertThat(fenced.epoch()).isEqualTo(2);
      assertThat(a.status().role()).isEqualTo(StandbyStatus.FENCED);
      assertThatThrownBy(() -> a.etcd().put("late", "1")).hasMessageContaining("has taken over");

      assertThat(b.tryToFollow().toString())
          .contains("has taken over from the cluster at the endpoints");
      b.tell(NOWHERE);
      assertThat(b.tryToFollow().toString()).contains("stays the primary until");
      assertThat(b.status().role()).isEqualTo(StandbyStatus.PRIMARY);

      a.follow(b);
      a.awaitCopyOf(b);
      assertThat(a.status().diverged()).contains(new StandbyStatus.Diverged(1, 2));
      assertThat(Http.get(a.cluster().leader().adminUri().resolve("/admin/diverged")).body())
          .isEqualTo(
              """
              {"afterRevision":1,"lastRevision":2,"compactedRevision":1}
              {"revision":2,"type":"put","key":"only-a","value":"zwölf"}
              """);
    }
  }

  @Test
  void aStandbyThatFellBehindTheLogLoadsASnapshotAndSurvivesARestart() throws Exception {
    try (Region primary = Region.of(root.resolve("a"), 1, TestNode.shortLog());
        Region standby = region("b", 1)) {
      standby.follow(primary);
      standby.awaitCopyOf(primary);
      // The primary keeps its log until the standby has gone from the snapshot to the log's end.
      var _ = primary.etcd().put("first", "1");
      standby.awaitCopyOf(primary);
      standby.cluster().stop("n0");
      RaftMember member = primary.cluster().leader().process().node().member().orElseThrow();
      long copied = member.state().appliedIndex();
      await()
          .atMost(PATIENCE.multipliedBy(3))
          .until(() -> {
            for (int i = 0; i < 8; i++) {
              var _ = primary.etcd().put("large" + i, "x".repeat(300_000));
            }
            var snapshot = new AdminRequest.Snapshot(primary.cluster().id(), 1);
            var _ = ok(primary.cluster().leader().admin().snapshot(snapshot));
            return isCompacted(member, copied + 1);
          });

      var _ = standby.cluster().start("n0");

      standby.awaitCopyOf(primary);
      assertThat(standby.status().diverged()).isEmpty();
      standby.cluster().stop("n0");
      long last = primary.etcd().put("last", "1");
      var again = standby.cluster().start("n0");
      standby.awaitCopyOf(primary);
      assertThat(ok(again.admin().status(false)).revision()).isEqualTo(last - 1);
    }
  }

  private static boolean isCompacted(RaftMember member, long index) {
    try {
      return member.log().read(index, index, 1).isEmpty();
    } catch (IllegalArgumentException _) {
      return true;
    }
  }

  @Test
  void aClusterWithOtherDataIsNeverOverwritten() throws Exception {
    try (Region primary = region("a", 1);
        Region other = region("b", 1)) {
      var _ = primary.etcd().put("a", "1");
      long revision = other.etcd().put("b", "1");

      other.follow(primary);
      other.awaitCopying(Copying.REFUSED, "has data of its own");
      var promotion = other.promote();

      assertThat(promotion.lossless()).isTrue();
      assertThat(other.etcd().put("b", "2")).isEqualTo(revision + 1);
      assertThat(primary.status().role()).isEqualTo(StandbyStatus.PRIMARY);
    }
  }

  @Test
  void aLeaseExpiresOnlyOnThePrimary() throws Exception {
    try (Region primary = region("a", 1);
        Region standby = region("b", 1)) {
      standby.follow(primary);
      var _ = primary.etcd().put("short", "1", primary.etcd().grant(3_600));
      standby.awaitCopyOf(primary);
      assertThatThrownBy(() ->
              LeaseGrpc.newBlockingStub(standby.etcd().channel())
                  .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(5).build()))
          .hasMessageContaining("not the primary");

      long lease = primary.etcd().grant(2);
      await().atMost(PATIENCE).until(() -> leases(primary).stream().noneMatch(it -> it == lease));
      standby.awaitCopyOf(primary);
      assertThat(leases(standby)).hasSize(1);

      long inherited = primary.etcd().grant(2);
      var promotion = standby.promote();
      assertThat(promotion.lossless()).isTrue();
      await().atMost(PATIENCE).until(() -> !leases(standby).contains(inherited));
    }
  }

  private static List<Long> leases(Region region) {
    var state = region.cluster().leader().process().node().member().orElseThrow().state();
    return List.copyOf(((KeyValueState) state).leases().keySet());
  }
}
