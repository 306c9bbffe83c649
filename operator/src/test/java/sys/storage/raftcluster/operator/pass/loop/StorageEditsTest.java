package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.HastyUser;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/** Edits of the storage class and size, against an API server with the CRD's rules. */
@Tag("long")
class StorageEditsTest {

  private static final String CLAIMS = "persistentvolumeclaims";
  private static final String UID = "/metadata/uid";
  private static final String CLASS = "/spec/storageClassName";
  private static final String SIZE = "/spec/resources/requests/storage";
  private static final String TEMPLATE = "/spec/volumeClaimTemplates/0";
  private static final int PATIENCE = 150;

  private static ResourceTypes types;
  private HastyUser user;

  @BeforeAll
  static void readTheDefinition() throws IOException {
    types = TestOperator.types();
  }

  @BeforeEach
  void install(@TempDir Path volumes) {
    user =
        new HastyUser(
            new EditedCluster(
                volumes,
                types,
                (client, nodes, clock) ->
                    TestOperator.of(new ApiServerWrites(client, clock), nodes, clock)));
  }

  @Test
  void theClassInUseIsWrittenDownWithoutARestart() throws InterruptedException {
    create("{}");
    var pods = user.lists("pods", UID);
    var claims = user.lists(CLAIMS, UID);

    edit("{'storageClassName': 'standard'}");
    settle();

    assertThat(user.lists("statefulsets", TEMPLATE + CLASS)).containsEntry("demo", "standard");
    assertThat(user.lists("pods", UID)).isEqualTo(pods);
    assertThat(user.lists(CLAIMS, UID)).isEqualTo(claims);
    assertThat(user.warnings()).isEmpty();
  }

  @Test
  void aTypingErrorReachesNoVolumeAndLeavesNothingBehind() throws InterruptedException {
    create("{'readReplicas': 1}");
    var pods = user.lists("pods", UID);
    var claims = user.lists(CLAIMS, UID);

    edit("{'storageClassName': 'fsat'}");
    until(() -> user.reads("Degraded").contains("set spec.replaceVolumes: true"));
    assertThat(user.reads("Ready")).startsWith("True");
    assertThat(user.reads("UpToDate")).startsWith("False StorageMoveRefused");
    edit("{'replaceVolumes': true, 'storageSize': '512Mi'}");
    until(() -> user.reads("Degraded").contains("\"fsat\" not found"));
    assertThat(user.lists("statefulsets", TEMPLATE + CLASS)).containsEntry("demo", "");
    assertThat(user.lists("statefulsets", "/metadata/generation")).containsEntry("demo-read", "1");
    edit("{'storageClassName': null, 'replaceVolumes': null, 'storageSize': '1Gi'}");
    until(() -> user.lists("pods", UID).equals(pods));

    assertThat(user.lists(CLAIMS, UID)).isEqualTo(claims);
  }

  @Test
  void aMoveKeepsRetainedVolumesAndTheClaimsOfRemovedMembers() throws InterruptedException {
    create("{'retainStorage': true, 'replicas': 4}");
    var volumes = user.lists("persistentvolumes", UID);

    edit("{'replicas': 3, 'storageClassName': 'fast', 'replaceVolumes': true}");
    settle();

    assertThat(user.lists(CLAIMS, CLASS).values())
        .containsExactly("fast", "fast", "fast", "standard");
    assertThat(user.lists("persistentvolumes", UID)).containsAllEntriesOf(volumes).hasSize(7);
    assertThat(user.lists("pods", UID)).containsOnlyKeys("demo-0", "demo-1", "demo-2");
  }

  @Test
  void readReplicasFollowOnceTheClassIsProven() throws InterruptedException {
    create("{'readReplicas': 1}");

    edit("{'storageClassName': 'fast', 'replaceVolumes': true}");
    until(() -> "fast".equals(user.lists(CLAIMS, CLASS).get("data-demo-1")));

    String volume = "/spec/template/spec/volumes/2/ephemeral/volumeClaimTemplate";
    assertThat(user.lists("statefulsets", volume + CLASS)).containsEntry("demo-read", "fast");
  }

  @Test
  void aRollbackFinishesOneMemberAndDeletesNoFurtherDisk() throws InterruptedException {
    create("{'storageClassName': 'standard'}");
    edit("{'storageClassName': 'fast', 'replaceVolumes': true}");
    until(() -> "fast".equals(user.lists(CLAIMS, CLASS).get("data-demo-1")));
    var claims = user.lists(CLAIMS, UID);

    edit("{'storageClassName': 'standard', 'replaceVolumes': null}");
    until(() -> user.reads("Degraded").contains("claim data-demo-1 has 1Gi of class fast"));

    assertThat(user.lists(CLAIMS, UID)).isEqualTo(claims);
    assertThat(user.field("/status/failureTolerance")).isEqualTo("1");
    assertThat(user.lists("statefulsets", TEMPLATE + CLASS)).containsEntry("demo", "standard");
    edit("{'replaceVolumes': true}");
    settle();
    assertThat(user.lists(CLAIMS, CLASS).values()).containsOnly("standard");
  }

  @Test
  void aSmallerSizeNeedsPermissionAndIsUndoneByGrowth() throws InterruptedException {
    create("{'storageSize': '2Gi'}");
    assertThatThrownBy(() -> edit("{'storageSize': '1Gi'}"))
        .hasMessageContaining("set replaceVolumes: true");
    edit("{'storageSize': '1Gi', 'replaceVolumes': true}");
    settle();
    assertThat(user.lists(CLAIMS, SIZE).values()).containsExactly("1Gi", "1Gi", "1Gi");
    var claims = user.lists(CLAIMS, UID);

    edit("{'storageSize': '2Gi', 'replaceVolumes': null}");
    settle();

    assertThat(user.lists(CLAIMS, UID)).isEqualTo(claims);
    assertThat(user.field("/status/storageSize")).isEqualTo("2Gi");
    assertThat(user.lists("statefulsets", TEMPLATE + SIZE)).containsEntry("demo", "2Gi");
  }

  private void create(String fields) throws InterruptedException {
    user.create(fields.replace('\'', '"'));
    user.waits(25);
  }

  private void edit(String fields) {
    user.correct(fields.replace('\'', '"'));
  }

  private void settle() throws InterruptedException {
    until(() ->
        user.reads("UpToDate").startsWith("True")
            && user.field("/status/observedGeneration").equals(user.field("/metadata/generation")));
  }

  /** Also checks that the status shows a leader after each pass. */
  private void until(BooleanSupplier reached) throws InterruptedException {
    for (int pass = 0; !reached.getAsBoolean(); pass++) {
      assertThat(pass)
          .as("%s; %s", user.reads("UpToDate"), user.reads("Degraded"))
          .isLessThan(PATIENCE);
      user.waits(1);
      assertThat(user.field("/status/leader")).isNotEmpty();
    }
  }
}
