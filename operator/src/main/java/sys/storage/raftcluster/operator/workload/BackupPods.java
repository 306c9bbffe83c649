package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.BucketDestination;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RestoreSpec;
import sys.storage.raftcluster.api.RetentionSpec;

/**
 * Builds the pods that copy backups between members and the backup store. Because separate pods do
 * this work, members need no credentials, volume or memory for the store. The pods run the members'
 * image.
 */
public final class BackupPods {

  /** Names the RaftBackup or the RaftCluster that a pod works for. */
  public static final String LABEL = "storage.sys/backup";

  /** The label of drill pods. Its value is the name of the RaftBackup under test. */
  public static final String DRILL = "storage.sys/drill";

  /** The label of RaftBackups that the operator has created from a schedule. */
  public static final String SCHEDULED = "storage.sys/scheduled";

  /** The annotation of a RaftBackup with the UID of its last pod that may still be running. */
  public static final String ABANDONED = "storage.sys/abandoned-pod";

  /** Without this annotation, the cluster autoscaler keeps the Kubernetes node of a bare pod. */
  private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

  private static final String WORK_DIRECTORY =
      "--work-dir=" + BackupPodTemplate.TEMPORARY_DIRECTORY;

  private final RaftCluster cluster;
  private final Names names;
  private final DestinationSpec destination;

  /**
   * Prepares the pods of one cluster.
   *
   * @param destination where the backup is stored
   */
  public BackupPods(RaftCluster cluster, DestinationSpec destination) {
    this.cluster = cluster;
    this.names = new Names(cluster.getMetadata().getName());
    this.destination = destination;
  }

  /** Name of the pod that makes a backup. */
  public static String nameFor(RaftBackup backup) {
    return "raft-backup-" + backup.getMetadata().getName();
  }

  /** Name of the pod that restores a backup into a new cluster. */
  public static String nameFor(RaftCluster cluster) {
    return cluster.getMetadata().getName() + "-restore";
  }

  /** Name of the pod that restores a backup as a test. */
  public static String drillNameFor(RaftCluster cluster) {
    return cluster.getMetadata().getName() + "-drill";
  }

  /** Name of the pod that archives the log. */
  public static String archiveNameFor(RaftCluster cluster) {
    return cluster.getMetadata().getName() + "-archive";
  }

  /** Whether the operator has created the RaftBackup from a schedule. */
  public static boolean isScheduled(RaftBackup backup) {
    return backup.getMetadata().getLabels().containsKey(SCHEDULED);
  }

  /** The pod that makes a backup. */
  public WantedPod toMake(RaftBackup backup) {
    List<String> words = command("backup");
    words.add("--cluster=" + names.cluster());
    words.add("--name=" + fileName(backup));
    words.add("--order=" + backup.getMetadata().getUid());
    if (isScheduled(backup)) {
      RetentionSpec retention = cluster.getSpec().backup().retention();
      words.add("--scheduled");
      words.add("--keep-last=" + retention.keepLast());
      words.add("--keep-days=" + retention.keepDays());
    }
    words.addAll(members(cluster.getSpec().replicas()));
    Map<String, String> settings = asOwner();
    if (backup.getSpec().allowUnconfirmed()) {
      settings.put(BackupPodEnvironment.ALLOW_UNCONFIRMED, "true");
    }
    BackupPodNeeds needs = carrier().inBackground(cluster.getSpec());
    return once(
        nameFor(backup), backup, new BackupPodTemplate.Task(words, settings, needs), Map.of());
  }

  /** An abandoned pod may still write its files, so its successor must use another name. */
  private static String fileName(RaftBackup backup) {
    return backup.getMetadata().getName()
        + Optional.ofNullable(backup.getMetadata().getAnnotations().get(ABANDONED))
            .map(uid -> "-" + Digest.of(uid).substring(0, 8))
            .orElse("");
  }

  /** The pod that archives the log. It runs until it is deleted, and its ID is its digest. */
  public WantedPod toArchive() {
    List<String> words = command("archive");
    words.add("--cluster=" + names.cluster());
    // Every majority includes one of these members. Scaling between 3 and 5 thus keeps the pod.
    int replicas = cluster.getSpec().replicas();
    words.addAll(members(Math.min(replicas, Math.max(3, replicas / 2 + 1))));
    BackupSpec backup = cluster.getSpec().backup();
    Map<String, String> settings = asOwner();
    settings.put(BackupPodEnvironment.KEEP_LAST, Integer.toString(backup.retention().keepLast()));
    settings.put(BackupPodEnvironment.KEEP_DAYS, Integer.toString(backup.retention().keepDays()));
    settings.put(BackupPodEnvironment.LINGER, Long.toString(BackupPodTemplate.LINGER_SECONDS));
    // Old log files can go only when a newer backup exists.
    if (backup.schedule().isEmpty() && !backup.retention().equals(RetentionSpec.FOR_EVER)) {
      settings.put(BackupPodEnvironment.INTERVAL, "24");
    }
    var task = new BackupPodTemplate.Task(words, settings, carrier());
    WantedPod pod =
        template()
            .build(archiveNameFor(cluster), cluster, task, "Always", Map.of())
            .withDefaultAnnotation(SAFE_TO_EVICT, "true");
    return pod.with(BackupPodEnvironment.ARCHIVER, pod.digest());
  }

  /**
   * The pod that sends a backup to a member that belongs to no cluster yet.
   *
   * @param backup the name of the backup in the destination
   * @param node the member that receives the backup
   * @param clusterId the ID of the cluster that the member will create
   */
  public WantedPod toRestore(String backup, MemberId node, UUID clusterId, long operatorEpoch) {
    List<String> words = command("send-backup");
    words.add("--backup=" + backup);
    words.add("--member=" + address(node.name()));
    words.add("--member-name=" + node.name());
    words.add("--incarnation=" + node.incarnation());
    words.add("--cluster-id=" + clusterId);
    RestoreSpec wanted = cluster.getSpec().restoreFrom();
    if (wanted.replaysLog()) {
      words.add(WORK_DIRECTORY);
    }
    if (wanted.namesMoment()) {
      words.add(
          wanted.time().isEmpty()
              ? "--etcd-revision=" + wanted.etcdRevision()
              : "--time=" + wanted.time());
    }
    BackupPodNeeds needs =
        wanted.replaysLog()
            ? BackupPodNeeds.ofTrialMember(cluster.getSpec(), /* callsMembers= */ true)
            : carrier();
    // The epoch is not in the digest, so that a new operator keeps its predecessor's pod.
    return once(
            nameFor(cluster), cluster, new BackupPodTemplate.Task(words, Map.of(), needs), Map.of())
        .withArgument("--operator-epoch=" + operatorEpoch);
  }

  /** The pod that restores a backup as a test. It does not contact any member. */
  public WantedPod toTry(RaftBackup backup) {
    List<String> words = command("try-backup");
    words.add("--backup=" + backup.progress().name());
    words.add(WORK_DIRECTORY);
    BackupPodNeeds needs =
        BackupPodNeeds.ofTrialMember(cluster.getSpec(), /* callsMembers= */ false)
            .inBackground(cluster.getSpec());
    return once(
        drillNameFor(cluster),
        cluster,
        new BackupPodTemplate.Task(words, Map.of(), needs),
        Map.of(DRILL, backup.getMetadata().getName()));
  }

  /**
   * The pod in which {@code kubectl raft} runs its commands. The plugin creates it, so it has none
   * of the labels by which the operator finds its own pods.
   */
  public WantedPod forCommands() {
    var task =
        new BackupPodTemplate.Task(
            List.of(),
            Map.of(
                PodTemplates.PEER_HOST,
                "{name}.%s.%s.svc"
                    .formatted(names.peerService(), cluster.getMetadata().getNamespace())),
            BackupPodNeeds.ofTrialMember(cluster.getSpec(), /* callsMembers= */ true));
    WantedPod wanted = template().build(names.cluster(), cluster, task, "Never", Map.of());
    Pod pod = wanted.pod();
    pod.getMetadata().setName(null);
    pod.getMetadata().setGenerateName(names.cluster() + "-command-");
    pod.getMetadata().getLabels().keySet().removeAll(Set.of(LABEL, Labels.MANAGED_BY));
    Container container = pod.getSpec().getContainers().getFirst();
    container.setCommand(List.of("/usr/bin/raft-node"));
    container.setArgs(List.of("idle"));
    container.getVolumeMounts().stream()
        .filter(it -> it.getMountPath().equals(BackupPodTemplate.STORE_DIRECTORY))
        .forEach(it -> it.setReadOnly(true));
    if (destination.onVolume()
        && cluster.getSpec().backup().archive()
        && cluster.getSpec().replicas() > 0) {
      pod.getSpec().setAffinity(besideArchiver(pod.getSpec().getAffinity()));
    }
    return wanted;
  }

  /** Most volumes can be mounted on only one Kubernetes node at a time. */
  private Affinity besideArchiver(@Nullable Affinity present) {
    return new AffinityBuilder(present)
        .withNewPodAffinity()
        .addNewRequiredDuringSchedulingIgnoredDuringExecution()
        .withTopologyKey("kubernetes.io/hostname")
        .withNewLabelSelector()
        .addToMatchLabels(LABEL, names.cluster())
        .endLabelSelector()
        .endRequiredDuringSchedulingIgnoredDuringExecution()
        .endPodAffinity()
        .build();
  }

  /** The flags that name the destination in a pod of this class. */
  public List<String> storeFlags() {
    var words = new ArrayList<>(placeFlags());
    if (destination.encryption().asked()) {
      // An image without encryption refuses a flag, whereas it would ignore a variable.
      words.add("--key-file=" + BackupPodTemplate.KEY_FILE);
      destination.encryption().recipients().forEach(it -> words.add("--recipient=" + it));
    }
    return words;
  }

  private List<String> placeFlags() {
    if (destination.onVolume()) {
      return List.of("--store=" + BackupPodTemplate.STORE_DIRECTORY);
    }
    if (destination.onAzure()) {
      String store = "--store=" + destination.locationOf("");
      String endpoint = destination.azure().endpoint();
      return endpoint.isEmpty() ? List.of(store) : List.of(store, "--azure-endpoint=" + endpoint);
    }
    BucketDestination s3 = destination.s3();
    var words = new ArrayList<String>();
    words.add("--store=s3://%s/%s".formatted(s3.bucket(), s3.prefix()));
    words.add("--s3-region=" + s3.region());
    if (!s3.endpoint().isEmpty()) {
      words.add("--s3-endpoint=" + s3.endpoint());
    }
    if (s3.virtualHosted()) {
      words.add("--s3-virtual-hosted");
    }
    return words;
  }

  private WantedPod once(
      String name, HasMetadata owner, BackupPodTemplate.Task task, Map<String, String> marks) {
    return template().build(name, owner, task, "OnFailure", marks).withProgressProbe();
  }

  private BackupPodTemplate template() {
    return new BackupPodTemplate(cluster, destination);
  }

  private BackupPodNeeds carrier() {
    return BackupPodNeeds.ofCarrier(cluster.getSpec());
  }

  /** A copy of a cluster has the same cluster ID, but must not delete the original's files. */
  private Map<String, String> asOwner() {
    return new TreeMap<>(Map.of(BackupPodEnvironment.OWNER, BackupOwner.of(cluster)));
  }

  private List<String> members(int count) {
    return IntStream.range(0, Math.max(1, count))
        .mapToObj(ordinal -> "--member=" + address(names.pod(ordinal)))
        .toList();
  }

  private String address(String pod) {
    return "http://%s.%s.%s.svc:%d"
        .formatted(pod, names.peerService(), cluster.getMetadata().getNamespace(), Ports.ADMIN);
  }

  private List<String> command(String name) {
    var words = new ArrayList<>(List.of(name));
    words.addAll(storeFlags());
    return words;
  }
}
