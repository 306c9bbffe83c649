package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.StandbyStory;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/** A standby with the whole reconciler and an API server. */
@Tag("long")
class StandbyLifeTest {

  private static final String PASSWORD = "correct-horse";

  private final StandbyStory story;

  StandbyLifeTest(@TempDir Path volumes) throws IOException {
    story =
        new StandbyStory(
            new EditedCluster(
                volumes,
                TestOperator.types(),
                (client, nodes, clock) ->
                    TestOperator.of(new ApiServerWrites(client, clock), nodes, clock)));
  }

  @Test
  void aNewStandbyStartsOnceItsSecretExists() throws InterruptedException {
    story.await("AccessUnusable");
    story.passes(20);
    assertThat(story.voters()).isEmpty();

    story.createSecret(PASSWORD);
    story.await("Following");

    assertThat(story.standby().lastAccess.flatMap(PrimaryAccess::login))
        .contains(new Login("root", PASSWORD));
    assertThat(story.published()).contains("BecameStandby").doesNotContain(PASSWORD);
  }

  @Test
  void thePromotionStartsInTheFirstPassAfterThePatch() throws InterruptedException {
    story.createSecret(PASSWORD);
    story.await("Settled");

    story.changeSpec(spec -> spec.remove("replicaOf"));
    story.passes(1);
    assertThat(story.standby().role()).isEqualTo(StandbyStatus.PROMOTING);

    story.standby().proceed(true);
    story.passes(1);
    assertThat(story.published()).contains("\"reason\":\"Lossless\"");
  }

  private void deleteDuringASwitchFromEtcd() throws InterruptedException {
    story.standby().etcd = true;
    // The model's rules forbid the loss of the disks.
    story.changeSpec(spec -> spec.put("retainStorage", true));
    story.changeSpec(spec -> spec.withObjectProperty("replicaOf").put("kind", "etcd"));
    story.createSecret(PASSWORD);
    story.await("Settled");
    assertThat(story.standby().lastAccess.map(PrimaryAccess::leadsToEtcd)).contains(true);
    story.changeSpec(spec -> spec.remove("replicaOf"));
    story.await("AwaitingEtcdShutdown");
    story.delete();
  }

  @Test
  void aDeletionWaitsUntilEtcdHasItsWritesBack() throws InterruptedException {
    deleteDuringASwitchFromEtcd();
    story.passes(7);
    assertThat(story.standby().role()).isEqualTo(StandbyStatus.STANDBY);
    assertThat(story.exists()).isTrue();

    story.standby().proceed(true);
    story.passes(6);
    assertThat(story.exists()).isFalse();
    assertThat(story.published()).doesNotContain("SwitchAbandoned");
  }

  @Test
  void aDeletionGoesOnWithAWarningIfEtcdIsGone() throws InterruptedException {
    deleteDuringASwitchFromEtcd();
    story.passes(25);
    assertThat(story.exists()).isFalse();
    assertThat(story.published()).contains("SwitchAbandoned", "etcdctl alarm disarm");
  }

  @Test
  void aMemberThatRejectsTheAccessBlocksNothingAndCausesNoWrites() throws InterruptedException {
    story.standby().rejecting = "demo-1";
    story.createSecret(PASSWORD);
    story.await("Settled");
    story.passes(10);
    assertThat(story.voters()).hasSize(3);
    assertThat(story.published()).contains("demo-1 does not accept the access");

    String version = story.version();
    story.passes(40);
    assertThat(story.version()).isEqualTo(version);
  }
}
