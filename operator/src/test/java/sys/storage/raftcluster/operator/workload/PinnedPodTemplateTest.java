package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.RaftClusterStatus;

/** A new operator restarts no member by itself: its own changes wait for the user's next roll. */
class PinnedPodTemplateTest {

  private static final Path EARLIER =
      Path.of(
          System.getProperty("project.root", ".."),
          "operator/src/test/resources/objects/stateful_set_of_an_earlier_release.yaml");

  private final KubernetesSerialization yaml = new KubernetesSerialization();
  private StatefulSet earlier = new StatefulSet();

  @BeforeEach
  void read() throws IOException {
    earlier = yaml.unmarshal(Files.readString(EARLIER), StatefulSet.class);
  }

  @Test
  void theTemplateOfAnEarlierReleaseStaysAsItIs() {
    StatefulSet taken = write(cluster(1, "local/pause:1"), earlier);
    assertThat(Drift.between(taken, withTemplate(taken, template(earlier)))).isEmpty();
    // A field that is not applied again would go.
    assertThat(template(taken)).isEqualTo(earlier.getSpec().getTemplate());
    assertThat(write(cluster(1, "local/pause:1"), taken)).as("the next pass").isEqualTo(taken);
  }

  @Test
  void itStaysWhileOnlyTheNumberOfMembersIsChanged() {
    StatefulSet taken = write(cluster(1, "local/pause:1"), earlier);
    assertThat(template(write(cluster(2, "local/pause:1"), taken))).isEqualTo(template(taken));
  }

  @Test
  void theNextImageBringsWhatTheOperatorWantsToo() {
    StatefulSet taken = write(cluster(1, "local/pause:1"), earlier);
    for (StatefulSet before : List.of(earlier, taken)) {
      StatefulSet next = write(cluster(2, "local/pause:2"), before);
      assertThat(template(next)).isEqualTo(template(write(cluster(2, "local/pause:2"))));
      assertThat(next.getMetadata().getAnnotations()).doesNotContainKey(PinnedPodTemplate.TEMPLATE);
    }
  }

  @Test
  void anAlteredTemplateIsResetToTheOneInUse() {
    StatefulSet taken = write(cluster(1, "local/pause:1"), earlier);
    StatefulSet altered = yaml.clone(taken);
    node(altered).setImage("stolen");
    assertThat(template(write(cluster(1, "local/pause:1"), altered))).isEqualTo(template(taken));
  }

  @Test
  void aTemplateAlteredWhileNoOperatorRanIsRebuilt() {
    node(earlier).setImage("stolen");
    String fields = yaml.asJson(earlier.getMetadata().getManagedFields().getFirst());
    earlier
        .getMetadata()
        .setManagedFields(
            List.of(
                yaml.unmarshal(fields.replace("\"f:image\":{},", ""), ManagedFieldsEntry.class),
                yaml.unmarshal(
                    """
                    {"manager": "kubectl-edit", "operation": "Update", "fieldsV1": {"f:spec": {"f:template": {"f:spec": {
                      "f:containers": {"k:{\\"name\\":\\"raft-node\\"}": {"f:image": {}}}}}}}}
                    """,
                    ManagedFieldsEntry.class)));
    assertThat(node(write(cluster(1, "local/pause:1"), earlier)).getImage())
        .isEqualTo("local/pause:1");
  }

  /** Its members would look for those of the original. */
  @Test
  void aTemplateThatABackupBringsFromAnotherNamespaceIsMadeAnew() {
    StatefulSet taken = write(cluster(1, "local/pause:1"), earlier);
    RaftCluster restored = cluster(1, "local/pause:1");
    restored.getMetadata().setNamespace("staging");
    assertThat(template(write(restored, taken))).isEqualTo(template(write(restored)));
  }

  @Test
  void theTemplateFollowsSpecAuthEvenIfAnEarlierOperatorHasIgnoredIt() {
    RaftCluster guarded = cluster(1, "local/pause:1");
    var auth = Map.of("rootPasswordSecret", Map.of("name", "root"));
    guarded.setSpec(Specs.edited(guarded.getSpec(), Map.of("auth", auth)));
    StatefulSet set = write(guarded, earlier);
    assertThat(node(set).getArgs()).containsExactly("--require-auth=true");
    assertThat(node(write(cluster(2, "local/pause:1"), set)).getArgs()).isEmpty();
  }

  @Test
  void aCertificateIsAWishOfTheUser() {
    var set =
        (StatefulSet)
            new DesiredObjects(cluster(1, "local/pause:1"), Optional.of(earlier), true)
                .build(ManagedObject.STATEFUL_SET, 3, DisruptionBudget.NONE);
    assertThat(TlsMount.isIn(template(set).getSpec(), new Names("demo"))).isTrue();
  }

  private static PodTemplateSpec template(StatefulSet set) {
    return set.getSpec().getTemplate();
  }

  private static Container node(StatefulSet set) {
    return template(set).getSpec().getContainers().getFirst();
  }

  private StatefulSet withTemplate(StatefulSet set, PodTemplateSpec template) {
    StatefulSet copy = yaml.clone(set);
    copy.getSpec().setTemplate(template);
    return copy;
  }

  private static StatefulSet write(RaftCluster cluster) {
    return (StatefulSet)
        new DesiredObjects(cluster, Optional.empty())
            .build(ManagedObject.STATEFUL_SET, 3, DisruptionBudget.NONE);
  }

  private static StatefulSet write(RaftCluster cluster, StatefulSet existing) {
    return (StatefulSet)
        new DesiredObjects(cluster, Optional.of(existing))
            .build(ManagedObject.STATEFUL_SET, 3, DisruptionBudget.NONE);
  }

  private RaftCluster cluster(long generation, String image) {
    var cluster = new RaftCluster();
    cluster.setMetadata(
        new ObjectMetaBuilder()
            .withName("demo")
            .withNamespace("default")
            .withUid("00000000-0000-0000-0000-000000000001")
            .withGeneration(generation)
            .build());
    cluster.setSpec(yaml.unmarshal("{\"image\":\"%s\"}".formatted(image), RaftClusterSpec.class));
    // The status of a cluster that an operator without spec.access has created.
    cluster.setStatus(yaml.unmarshal("{\"clusterId\":\"a\"}", RaftClusterStatus.class));
    return cluster;
  }
}
