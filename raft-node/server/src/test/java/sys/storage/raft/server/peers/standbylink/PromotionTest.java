package sys.storage.raft.server.peers.standbylink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.BackupProgram;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.etcd.api.QuotaGrpc;
import sys.storage.raft.etcd.api.SetQuotaRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;

/** When a standby may take over, and what the other clusters then do. */
@Tag("long")
class PromotionTest {

  /** Longer than a standby waits for a primary that does not answer. */
  private static final Duration OVERDUE = Duration.ofSeconds(12);

  private final Path root;

  PromotionTest(@TempDir Path root) {
    this.root = root;
  }

  private Region region(String name) throws IOException {
    return Region.of(root.resolve(name), 1);
  }

  private static PrimaryAccess access(List<String> endpoints, String password, PromotionMode mode) {
    return new PrimaryAccess(
        UUID.randomUUID().toString(),
        endpoints,
        Optional.of(new Login("root", password)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(mode),
        Optional.empty());
  }

  @Test
  void onlyAForcedPromotionOverrulesAPrimaryThatAnswersAndAPlannedOneOverrulesNone()
      throws Exception {
    try (Region primary = region("primary");
        Region automatic = region("automatic");
        Region planned = region("planned");
        Region forced = region("forced")) {
      List<Region> standbys = List.of(automatic, planned, forced);
      standbys.forEach(standby -> standby.follow(primary));
      standbys.forEach(standby -> standby.awaitCopyOf(primary));
      StandbyTlsTest.addUsers(primary.etcd());
      automatic.tell(access(primary.endpoints(), "wrong", PromotionMode.AUTOMATIC));
      planned.tell(PrimaryAccess.of("by default", List.of("http://127.0.0.1:1")));
      forced.tell(access(primary.endpoints(), "wrong", PromotionMode.FORCED));

      standbys.forEach(Region::beginPromotion);

      await()
          .during(OVERDUE)
          .atMost(OVERDUE.plus(PATIENCE))
          .until(() -> arePromoting(automatic, planned));
      assertThat(forced.awaitPromotion().lossless()).isFalse();
      automatic.tell(access(primary.endpoints(), StandbyTlsTest.PASSWORD, PromotionMode.AUTOMATIC));
      assertThat(automatic.awaitPromotion().lossless()).isTrue();
      planned.confirmTakeover();
      assertThat(planned.awaitPromotion().lossless()).isFalse();
    }
  }

  @Test
  void aFencedPrimaryIsReportedByItsOtherStandbyAndItsBackupRestoresAsAPrimary() throws Exception {
    try (Region primary = region("a");
        Region promoted = region("b");
        Region other = region("c")) {
      promoted.follow(primary);
      other.follow(primary);
      promoted.awaitCopyOf(primary);
      other.awaitCopyOf(primary);
      QuotaGrpc.newBlockingStub(primary.etcd().channel())
          .setQuota(
              SetQuotaRequest.newBuilder()
                  .setPrefix(ByteString.copyFromUtf8("full/"))
                  .setMaxBytes(1)
                  .build());
      assertThat(promoted.promote().lossless()).isTrue();
      assertThatThrownBy(() -> promoted.etcd().put("full/k", "v"))
          .hasMessageContaining("space exceeded");

      other.awaitCopying(Copying.REFUSED, "the primary is fenced");
      var program = new BackupProgram(root);
      String backup =
          Json.MAPPER
              .readTree(program.backup(0, primary.cluster(), "last", "1"))
              .path("name")
              .asText();
      try (TestNode restored = program.restore(root.resolve("restored"), backup)) {
        await()
            .atMost(PATIENCE)
            .until(() -> Http.put(restored.api().resolve("/kv/k"), "v").statusCode() == 200);
        assertThat(Http.put(restored.api().resolve("/kv/full/k"), "v").body()).contains("quota");
      }
    }
  }

  @Test
  void oneStandbysCallDoesNotEndThePrimarysWaitForAnother() throws Exception {
    try (Region primary = region("a");
        Region away = region("b");
        Region calling = region("c")) {
      away.follow(primary);
      calling.follow(primary);
      await().atMost(PATIENCE).until(() -> lineage(primary).standbys().terms().size() == 2);
      away.cluster().stop("n0");
      primary.cluster().stop("n0");
      RaftMember returned = primary.cluster().start("n0").process().node().member().orElseThrow();
      calling.tell(primary);

      await()
          .atMost(PATIENCE)
          .until(() ->
              lineage(primary)
                  .standbys()
                  .hasCalled(calling.cluster().id(), primary.cluster().status().term()));
      assertThat(lineage(primary).awaitsStandbyIn(returned.status().term())).isTrue();
      away.cluster().start("n0");
      away.tell(primary);
      await()
          .atMost(PATIENCE)
          .until(() -> !lineage(primary).awaitsStandbyIn(returned.status().term()));
    }
  }

  private static boolean arePromoting(Region... standbys) {
    return Stream.of(standbys).allMatch(it -> it.status().role().equals(StandbyStatus.PROMOTING));
  }

  private static Lineage lineage(Region region) {
    return ((KeyValueState)
            region.cluster().leader().process().node().member().orElseThrow().state())
        .lineage();
  }
}
