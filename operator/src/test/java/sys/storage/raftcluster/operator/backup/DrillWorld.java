package sys.storage.raftcluster.operator.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.BuiltInTypes;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.api.AzureDestination;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.BucketDestination;
import sys.storage.raftcluster.api.ClaimDestination;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.EncryptionSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupSpec;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.edits.ApiCallFaults;
import sys.storage.raftcluster.operator.edits.InProcessHttp;
import sys.storage.raftcluster.operator.edits.Listed;
import sys.storage.raftcluster.operator.edits.RecordedGauges;
import sys.storage.raftcluster.operator.pass.loop.TestOperator;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.process.watch.Watched;

/**
 * RaftClusters with backups at an API server in this process. Each pass is that of an operator that
 * was just started, and knows nothing; pods do what the test says.
 */
final class DrillWorld {

  private static final DestinationSpec VOLUME =
      new DestinationSpec(
          new ClaimDestination("backups"),
          BucketDestination.NONE,
          AzureDestination.NONE,
          EncryptionSpec.NONE);
  private static final WriteOptions WRITE = WriteOptions.by("test");
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  /** One for all tests, as its rules take a second to compile. */
  private static final ResourceTypes TYPES = types();

  final List<ClusterEvent> events = new ArrayList<>();
  final RecordedGauges gauges = new RecordedGauges();
  final Map<String, Long> figures = gauges.values;
  private final Set<String> stamped = new HashSet<>();
  final ApiCallFaults incidents = new ApiCallFaults();
  private final ResourceApi api = new ResourceApi(new ObjectStore(10), TYPES);

  /** That of the operator, which may be killed. */
  private final KubernetesClient operators = InProcessHttp.client(api, incidents);

  final KubernetesClient client = InProcessHttp.client(api, new ApiCallFaults());
  private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  DrillWorld() {
    ObjectNode namespace = Json.object();
    namespace.putObject("metadata").put("name", "default");
    api.create(api.type("namespaces"), "", namespace, WRITE);
  }

  private static ResourceTypes types() {
    var types = new ResourceTypes(BuiltInTypes.all());
    var api = new ResourceApi(new ObjectStore(1), types);
    for (String name : List.of("raftclusters", "raftbackups")) {
      Path file = Path.of("../manifests/crd/%s.storage.sys.yaml".formatted(name));
      try {
        api.create(
            api.type("customresourcedefinitions"),
            "",
            (ObjectNode) YAML.readTree(file.toFile()),
            WRITE);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return types;
  }

  /**
   * @param backup more of {@code spec.backup}, as YAML writes it in one line
   */
  void cluster(String name, String backup) throws IOException {
    String yaml =
        """
        apiVersion: storage.sys/v1
        kind: RaftCluster
        metadata: {name: %s, namespace: default}
        spec:
          image: local/raft-node:latest
          resources: {limits: {memory: 1Gi}}
          backup: {destination: {persistentVolumeClaim: {claimName: backups}}%s}
        """
            .formatted(name, backup);
    api.create(
        api.types().ofKind("storage.sys/v1", "RaftCluster").orElseThrow(),
        "default",
        (ObjectNode) YAML.readTree(yaml),
        WRITE);
    api.modify(
        api.types().ofKind("storage.sys/v1", "RaftCluster").orElseThrow(),
        "default",
        name,
        ResourceApi.Part.STATUS,
        it -> {
          it.putObject("status")
              .put("clusterId", "1b2c3d4e-0000-0000-0000-000000000000")
              .put("configurationIndex", 1);
          return it;
        },
        WRITE);
  }

  /** A good backup that was whole just now. */
  void backup(String cluster, String name) {
    var backup = new RaftBackup();
    backup.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace("default").build());
    backup.setSpec(new RaftBackupSpec(cluster, DestinationSpec.NONE, false));
    RaftBackup created = client.resource(backup).create();
    created.setStatus(
        new RaftBackupStatus(
            BackupPhase.SUCCEEDED,
            7,
            1,
            "1s",
            "",
            "",
            cluster + "-1b2c3d4e/" + name,
            VOLUME,
            "",
            now.toString(),
            now.toString(),
            false,
            List.of()));
    client.resource(created).updateStatus();
  }

  /** A RaftBackup that nobody has looked at. */
  void order(String cluster, String name) {
    var backup = new RaftBackup();
    backup.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace("default").build());
    backup.setSpec(new RaftBackupSpec(cluster, DestinationSpec.NONE, false));
    client.resource(backup).create();
  }

  /** An operator starts, looks at a RaftBackup once, and ends. */
  void backupPass(String name) {
    var _ =
        new RaftBackupReconciler(
                operators,
                Listed.caches(client).backups(),
                new Watched<>(ScheduledBackups::clusterOf),
                TestOperator.turns(),
                (_, notice) -> events.add(notice),
                () -> now)
            .reconcile(backup(name));
    removeDeletedPods();
  }

  RaftBackup backup(String name) {
    return client.resources(RaftBackup.class).inNamespace("default").withName(name).get();
  }

  void deleteBackup(String name) {
    client.resources(RaftBackup.class).inNamespace("default").withName(name).delete();
  }

  private RaftCluster cluster(String name) {
    return client.resources(RaftCluster.class).inNamespace("default").withName(name).get();
  }

  /** An operator starts, looks at a cluster once, and ends. */
  void pass(String cluster) {
    pass(operator(), cluster);
  }

  ScheduledBackups operator() {
    return new ScheduledBackups(
        operators,
        Listed.caches(client),
        TestOperator.turns(),
        (_, notice) -> events.add(notice),
        new MemberReports(),
        gauges,
        () -> now);
  }

  void pass(ScheduledBackups operator, String cluster) {
    var _ = operator.reconcile(cluster(cluster));
    removeDeletedPods();
  }

  long backupCount() {
    return Listed.caches(client).backups().size();
  }

  /** Removes deleted pods, as kubelets do, and gives new ones the test's time. */
  private void removeDeletedPods() {
    for (ObjectNode pod :
        api.list(api.type("pods"), Optional.of("default"), it -> !stamped.contains(Meta.uid(it)))
            .documents()) {
      stamped.add(Meta.uid(pod));
      ObjectNode copy = pod.deepCopy();
      Json.child(copy, "metadata").put("creationTimestamp", now.toString());
      api.store().put(api.type("pods").key("default", Meta.name(pod)), copy);
    }
    for (ObjectNode pod :
        api.list(api.type("pods"), Optional.of("default"), Meta::isDeleting).documents()) {
      api.delete(api.type("pods"), "default", Meta.name(pod), DeleteOptions.immediately());
    }
  }

  Instant now() {
    return now;
  }

  void later(Duration time) {
    now = now.plus(time);
  }

  Optional<Pod> pod(String cluster) {
    return podNamed(cluster + "-drill");
  }

  Optional<Pod> podNamed(String name) {
    return Optional.ofNullable(client.pods().inNamespace("default").withName(name).get());
  }

  /** A pod runs, and its probe says whether its bytes move. */
  void podRuns(String name, boolean moving) {
    Pod pod = podNamed(name).orElseThrow();
    pod.setStatus(
        new PodStatusBuilder()
            .withPhase("Running")
            .withContainerStatuses(
                new ContainerStatusBuilder()
                    .withName("raft-node")
                    .withReady(moving)
                    .withNewState()
                    .withNewRunning(pod.getMetadata().getCreationTimestamp())
                    .endState()
                    .build())
            .build());
    client.resource(pod).updateStatus();
  }

  /** A pod has done its work, and leaves these words. */
  void podEnds(String name, String words) {
    Pod pod = podNamed(name).orElseThrow();
    pod.setStatus(
        new PodStatusBuilder()
            .withPhase("Succeeded")
            .withContainerStatuses(
                new ContainerStatusBuilder()
                    .withName("raft-node")
                    .withNewState()
                    .withNewTerminated()
                    .withExitCode(0)
                    .withMessage(words)
                    .endTerminated()
                    .endState()
                    .build())
            .build());
    client.resource(pod).updateStatus();
  }

  /** The container of a drill has ended so often, each time with these words. */
  void podFails(String cluster, int times, String words) {
    Pod pod = pod(cluster).orElseThrow();
    pod.setStatus(
        new PodStatusBuilder()
            .withPhase("Running")
            .withContainerStatuses(
                new ContainerStatusBuilder()
                    .withName("raft-node")
                    .withRestartCount(times - 1)
                    .withNewState()
                    .withNewTerminated()
                    .withExitCode(1)
                    .withMessage(words)
                    .endTerminated()
                    .endState()
                    .build())
            .build());
    client.resource(pod).updateStatus();
  }

  void podFinds(String cluster, boolean good, String text) {
    podFails(cluster, 1, "{\"good\": %s, \"text\": \"%s\"}".formatted(good, text));
  }

  Condition verified(String cluster) {
    return BackupWrites.find(BackupWrites.conditions(cluster(cluster)), "BackupVerified")
        .orElseThrow();
  }

  boolean hasCondition(String cluster) {
    return BackupWrites.find(BackupWrites.conditions(cluster(cluster)), "BackupVerified")
        .isPresent();
  }

  /** The condition of a RaftBackup that was tried. */
  Optional<Condition> verifiedBackup(String name) {
    return BackupWrites.find(backup(name).progress().conditions(), "Verified");
  }
}
