package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.HastyUser;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;
import sys.storage.raftcluster.operator.pass.act.KubernetesWrites;

/** What cannot be is told once, by its cause, and can be taken back. */
@Tag("long")
class MistakesTest {

  private static final String CANNOT_GROW = "only dynamically provisioned pvc can be resized";

  private static ResourceTypes types;

  private HastyUser user;
  private boolean volumesCanGrow;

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
                    TestOperator.of(
                        withVolumesThatCannotGrow(new ApiServerWrites(client, clock)),
                        nodes,
                        clock)));
  }

  private KubernetesWrites withVolumesThatCannotGrow(KubernetesWrites whole) {
    return (KubernetesWrites)
        Proxy.newProxyInstance(
            KubernetesWrites.class.getClassLoader(),
            new Class<?>[] {KubernetesWrites.class},
            (_, method, arguments) -> {
              if (method.getName().equals("growClaim") && !volumesCanGrow) {
                throw new KubernetesClientException(CANNOT_GROW, 403, null);
              }
              try {
                return method.invoke(whole, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Test
  void aLabelThatIsNoneIsToldOnce() throws InterruptedException {
    user.create("{\"labels\": {\"bad label\": \"v\"}}");
    user.waits(150);
    assertThat(user.reads("Degraded")).contains("RepairRefused", "bad label");
    assertThat(user.warnings()).singleElement().asString().contains("bad label");
    user.correct("{\"labels\": null}");
    user.waits(60);
    assertThat(user.reads("Ready")).startsWith("True");
  }

  @Test
  void aStorageClassThatDoesNotExistIsNamedAndCorrected() throws InterruptedException {
    user.create("{\"storageClassName\": \"fsat\"}");
    user.waits(10);
    assertThat(user.reads("Degraded")).contains("Unschedulable", "\"fsat\" not found");
    user.correct("{\"storageClassName\": \"standard\"}");
    user.waits(60);
    assertThat(user.reads("Ready")).startsWith("True");
    assertThat(user.reads("Degraded")).startsWith("False");
  }

  @Test
  void aSizeThatTheClassRefusesHidesNothingAndIsTakenBack() throws InterruptedException {
    user.create("{\"storageSize\": \"1Gi\"}");
    user.waits(60);
    user.correct("{\"storageSize\": \"2Gi\"}");
    user.waits(40);
    assertThat(user.reads("Ready")).startsWith("True");
    assertThat(user.reads("Degraded")).contains("StorageGrowthRefused", CANNOT_GROW);
    user.correct("{\"image\": \"local/no-such-image:none\"}");
    user.waits(10);
    assertThat(user.reads("Degraded")).contains("ImagePullFailed");
    assertThat(user.reads("VolumesGrown")).contains("False StorageGrowthRefused");
    user.correct("{\"image\": \"local/raft-node:latest\", \"storageSize\": \"1Gi\"}");
    user.waits(60);
    assertThat(user.reads("VolumesGrown")).isEmpty();
    assertThat(user.reads("Degraded")).startsWith("False");
    assertThat(user.reads("Ready")).startsWith("True");
    assertThat(user.warnings())
        .filteredOn(warning -> warning.startsWith("StorageGrowthRefused"))
        .hasSize(1);
  }

  @Test
  void aRetainedClaimDoesNotProlongARefusalThatWasTakenBack() throws InterruptedException {
    volumesCanGrow = true;
    user.create("{\"storageSize\": \"1Gi\", \"retainStorage\": true, \"replicas\": 4}");
    user.waits(90);
    user.correct("{\"replicas\": 3}");
    user.waits(60);
    user.correct("{\"storageSize\": \"2Gi\"}");
    user.waits(40);
    volumesCanGrow = false;
    user.correct("{\"storageSize\": \"3Gi\"}");
    user.waits(40);
    assertThat(user.reads("VolumesGrown")).contains("False StorageGrowthRefused");
    user.correct("{\"storageSize\": \"2Gi\"}");
    user.waits(40);
    assertThat(user.reads("VolumesGrown")).isEmpty();
  }
}
