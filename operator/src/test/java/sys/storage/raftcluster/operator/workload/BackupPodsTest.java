package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;

class BackupPodsTest {

  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}                                         | none",
        "{requests: {cpu: 250m}}                    | 25m",
        "{limits: {cpu: 500m}}                      | 50m",
        "{requests: {cpu: 200m}, limits: {cpu: 2}}  | 20m",
        "{requests: {cpu: 4}}                       | 100m"
      })
  void backupsAndDrillsRequestLessCpuThanMembers(String ofMembers, String expected) {
    RaftCluster cluster =
        YAML.unmarshal(
            """
            apiVersion: storage.sys/v1
            kind: RaftCluster
            metadata: {name: demo, namespace: default, uid: a}
            spec:
              resources: %s
              backup: {destination: {persistentVolumeClaim: {claimName: backups}}}
            """
                .formatted(ofMembers),
            RaftCluster.class);
    RaftBackup backup =
        YAML.unmarshal(
            """
            apiVersion: storage.sys/v1
            kind: RaftBackup
            metadata: {name: first, namespace: default, uid: b}
            spec: {cluster: demo}
            """,
            RaftBackup.class);
    var pods = new BackupPods(cluster, cluster.getSpec().backup().destination());

    assertThat(List.of(pods.toMake(backup).pod(), pods.toTry(backup).pod()))
        .extracting(BackupPodsTest::cpuRequest)
        .containsExactly(expected, expected);
  }

  private static WantedPod archive(String spec) {
    RaftCluster cluster = cluster("demo", spec);
    return new BackupPods(cluster, cluster.getSpec().backup().destination()).toArchive();
  }

  private static RaftCluster cluster(String name, String spec) {
    return YAML.unmarshal(
        """
        apiVersion: storage.sys/v1
        kind: RaftCluster
        metadata: {name: %s, namespace: default, uid: uid-%s}
        spec: {image: node, storageSize: 1Gi, backup: {destination: {s3: {bucket: "$(AWS_SECRET_ACCESS_KEY)", credentialsSecret: keys}}}, %s}
        """
            .formatted(name, name, spec),
        RaftCluster.class);
  }

  private static Container container(String spec) {
    return archive(spec).pod().getSpec().getContainers().getFirst();
  }

  @Test
  void everyPodGetsTheKeyAsAFileAndAsAFlagThatAnOlderImageRefuses() {
    RaftCluster cluster = cluster("demo", "");
    DestinationSpec destination =
        YAML.unmarshal(
            """
            azure: {account: shop, container: raft, credentialsSecret: keys}
            encryption: {keySecret: age, recipients: [age1offline]}
            """,
            DestinationSpec.class);
    var pods = new BackupPods(cluster, destination);

    assertThat(pods.storeFlags())
        .containsExactly(
            "--store=azure://shop/raft/",
            "--key-file=/etc/raft-node/encryption/key.txt",
            "--recipient=age1offline");
    assertThat(pods.toArchive().pod().getSpec().getContainers().getFirst().getArgs())
        .containsAll(pods.storeFlags());
    for (WantedPod wanted : List.of(pods.toArchive(), pods.forCommands())) {
      assertThat(YAML.asJson(wanted.pod()))
          .contains("\"secretName\":\"age\"", "AZURE_STORAGE_SAS_TOKEN")
          .doesNotContain("AWS_ACCESS_KEY_ID");
    }
  }

  @Test
  void aPlaceTakesOnlyItsOwnKeys() {
    Function<String, DestinationSpec> of = text -> YAML.unmarshal(text, DestinationSpec.class);
    DestinationSpec encrypted = of.apply("s3: {bucket: a}\nencryption: {keySecret: new}");

    assertThat(of.apply("s3: {bucket: a}").withKeysOf(encrypted)).isEqualTo(encrypted);
    assertThat(
            of.apply("s3: {bucket: a, prefix: /raft/}")
                .isSamePlace(of.apply("s3: {bucket: a, prefix: raft}")))
        .isTrue();
    assertThat(encrypted.withKeysOf(of.apply("s3: {bucket: a}"))).isEqualTo(encrypted);
    assertThat(of.apply("s3: {bucket: b}").withKeysOf(encrypted).encryption().asked()).isFalse();
  }

  @Test
  void aReferenceInTheUsersTextIsEscaped() {
    assertThat(container("").getArgs()).contains("--store=s3://$$(AWS_SECRET_ACCESS_KEY)/");
  }

  @Test
  void theLimitsAreThoseOfTheMembersAtMost() {
    assertThat(
            container("resources: {limits: {cpu: 50m, memory: 384Mi}}").getResources().getLimits())
        .isEqualTo(Map.of("cpu", new Quantity("50m"), "memory", new Quantity("384Mi")));
  }

  @Test
  void aProxyIsPassedOnButTheOperatorsVariablesStay() {
    assertThat(
            container(
                    "env: [{name: HTTPS_PROXY, value: p}, {name: RAFT_BACKUP_OWNER, value: x}, {name: RAFT_HEAP, value: 9g}]")
                .getEnv()
                .stream()
                .map(it -> it.getName() + "=" + it.getValue()))
        .contains(
            "HTTPS_PROXY=p",
            "RAFT_BACKUP_OWNER=uid-demo",
            "RAFT_HEAP=192m",
            "RAFT_S3_CA=/etc/raft-node/bucket/ca.crt")
        .doesNotContain("RAFT_BACKUP_OWNER=x", "RAFT_HEAP=9g");
  }

  @Test
  void thePodHasTheMembersSettingsButIsNotRepelledByThem() {
    Pod pod =
        archive(
                """
                podLabels: {team: a, tier: db}, podAnnotations: {inject: never},
                  podSecurityContext: {runAsUser: 1000}, securityContext: {runAsGroup: 7},
                  affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1}]},
                  podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {tier: db}}}]}}\
                """)
            .pod();
    assertThat(pod.getMetadata().getLabels()).containsKey("team").doesNotContainKey("tier");
    assertThat(pod.getMetadata().getAnnotations())
        .containsKeys("inject", "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes");
    assertThat(pod.getSpec().getSecurityContext().getRunAsUser()).isEqualTo(1000);
    assertThat(pod.getSpec().getContainers().getFirst().getSecurityContext().getRunAsGroup())
        .isEqualTo(7);
    assertThat(pod.getSpec().getAffinity().getNodeAffinity()).isNotNull();
    assertThat(pod.getSpec().getAffinity().getPodAntiAffinity()).isNull();
  }

  @Test
  void scalingBetweenThreeAndFiveKeepsTheArchivePod() {
    assertThat(archive("replicas: 5").isMetBy(archive("replicas: 3").pod())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9})
  void theArchivePodKnowsAMemberOfEveryMajority(int replicas) {
    assertThat(container("replicas: " + replicas).getArgs())
        .filteredOn(it -> it.startsWith("--member="))
        .hasSizeBetween(replicas / 2 + 1, replicas);
  }

  @Test
  void theAutoscalerMayEvictTheArchivePodUnlessTheUserForbidsIt() {
    String name = "cluster-autoscaler.kubernetes.io/safe-to-evict";
    assertThat(
            Stream.of("", "podAnnotations: {%s: 'false'}".formatted(name))
                .map(spec -> archive(spec).pod().getMetadata().getAnnotations().get(name)))
        .containsExactly("true", "false");
  }

  @Test
  void aPodThatUnpacksABackupGetsTheMembersEphemeralStorage() {
    RaftCluster cluster =
        cluster(
            "demo",
            "resources: {requests: {ephemeral-storage: 3Gi}, limits: {ephemeral-storage: 4Gi}}");
    var resources =
        BackupPodNeeds.ofTrialMember(cluster.getSpec(), /* callsMembers= */ false).resources();
    assertThat(resources.getRequests()).containsEntry("ephemeral-storage", new Quantity("3Gi"));
    assertThat(resources.getLimits()).containsEntry("ephemeral-storage", new Quantity("4Gi"));
  }

  @Test
  void turningOnTlsReplacesThePod() {
    assertThat(archive("").isMetBy(archive("").pod())).isTrue();
    assertThat(archive("").isMetBy(archive("access: open").pod())).isFalse();
  }

  @Test
  void theMembersOfANeighbourAreNotOurReadReplicas() {
    HasMetadata set =
        new DesiredObjects(cluster("demo-read", ""), Optional.empty())
            .build(ManagedObject.STATEFUL_SET, 3, DisruptionBudget.NONE);
    assertThat(Ownership.isForeign(cluster("demo", ""), set)).isTrue();
    set.getMetadata().setOwnerReferences(List.of());
    assertThat(Ownership.isForeign(cluster("demo", ""), set)).as("orphaned").isTrue();
  }

  private static String cpuRequest(Pod pod) {
    Quantity cpu = pod.getSpec().getContainers().getFirst().getResources().getRequests().get("cpu");
    return cpu == null ? "none" : cpu.toString();
  }

  @Test
  void theArchiveKeepsItsPodUntilAMemberIsReadyWithTheNewImage() {
    RaftCluster cluster = cluster("demo", "");
    cluster.setSpec(Specs.edited(cluster.getSpec(), Map.of("image", "typo")));
    cluster.setStatus(YAML.unmarshal("image: node", RaftClusterStatus.class));
    assertThat(
            new BackupPods(cluster, cluster.getSpec().backup().destination()).toArchive().digest())
        .isEqualTo(archive("").digest());
  }
}
