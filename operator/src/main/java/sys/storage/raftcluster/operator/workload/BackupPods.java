package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.IntStream;
import sys.storage.raft.core.configuration.MemberId;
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

  /** The prefix of the argument that holds the operator epoch. */
  public static final String OPERATOR_EPOCH = "--operator-epoch=";

  private static final String STORE = "store";
  private static final String STORE_DIRECTORY = "/backups";
  private static final String ADMIN = "admin-secrets";
  private static final String ADMIN_DIRECTORY = "/etc/raft-node/admin";
  private static final String TEMPORARY = "tmp";
  private static final String TEMPORARY_DIRECTORY = "/tmp";
  private static final Quantity CPU = new Quantity("100m");
  private static final Quantity MEMORY = new Quantity("256Mi");
  private static final String HEAP = "192m";
  private static final List<String> KEYS =
      List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN");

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

  /** The pod that makes a backup. */
  public Pod toMake(RaftBackup backup) {
    var words = new ArrayList<String>();
    words.add("backup");
    words.addAll(store());
    words.add("--cluster=" + names.cluster());
    words.add("--name=" + backup.getMetadata().getName());
    words.add("--order=" + backup.getMetadata().getUid());
    Map<String, String> labels = backup.getMetadata().getLabels();
    if (labels != null && labels.containsKey(SCHEDULED)) {
      RetentionSpec retention = cluster.getSpec().backup().retention();
      words.add("--scheduled");
      words.add("--keep-last=" + retention.keepLast());
      words.add("--keep-days=" + retention.keepDays());
    }
    words.addAll(members());
    return pod(nameFor(backup), backup, words, inBackground(carrier()));
  }

  private List<String> members() {
    return IntStream.range(0, Math.max(1, cluster.getSpec().replicas()))
        .mapToObj(ordinal -> "--member=" + address(names.pod(ordinal)))
        .toList();
  }

  /** The pod that archives the log. It runs until it is deleted. */
  public Pod toArchive() {
    var words = new ArrayList<String>();
    words.add("archive");
    words.addAll(store());
    words.add("--cluster=" + names.cluster());
    words.addAll(members());
    return new PodBuilder(pod(archiveNameFor(cluster), cluster, words, carrier()))
        .editSpec()
        .withRestartPolicy("Always")
        .endSpec()
        .build();
  }

  /**
   * The pod that sends a backup to a member that belongs to no cluster yet.
   *
   * @param backup the name of the backup in the destination
   * @param node the member that receives the backup
   * @param clusterId the ID of the cluster that the member will create
   */
  public Pod toRestore(String backup, MemberId node, UUID clusterId, long operatorEpoch) {
    var words = new ArrayList<String>();
    words.add("send-backup");
    words.addAll(store());
    words.add("--backup=" + backup);
    words.add("--member=" + address(node.name()));
    words.add("--member-name=" + node.name());
    words.add("--incarnation=" + node.incarnation());
    words.add("--cluster-id=" + clusterId);
    words.add(OPERATOR_EPOCH + operatorEpoch);
    RestoreSpec wanted = cluster.getSpec().restoreFrom();
    if (!wanted.namesMoment()) {
      return pod(nameFor(cluster), cluster, words, carrier());
    }
    words.add("--work-dir=" + TEMPORARY_DIRECTORY);
    words.add(
        wanted.time().isEmpty() ? "--revision=" + wanted.revision() : "--time=" + wanted.time());
    return pod(nameFor(cluster), cluster, words, memberWithoutVote(/* callsMembers= */ true));
  }

  /** The pod that restores a backup as a test. It does not contact any member. */
  public Pod toTry(RaftBackup backup) {
    var words = new ArrayList<String>();
    words.add("try-backup");
    words.addAll(store());
    words.add("--backup=" + backup.progress().name());
    words.add("--work-dir=" + TEMPORARY_DIRECTORY);
    return new PodBuilder(
            pod(drillNameFor(cluster), cluster, words, inBackground(memberWithoutVote(false))))
        .editMetadata()
        .addToLabels(DRILL, backup.getMetadata().getName())
        .endMetadata()
        .build();
  }

  /**
   * The access and resources that a pod needs.
   *
   * @param callsMembers whether the pod gets the credentials for the members' admin API
   * @param memory the environment variables that divide the pod's memory
   */
  private record Needs(boolean callsMembers, ResourceRequirements resources, List<EnvVar> memory) {}

  /**
   * Lowers the pod's CPU request to at most a tenth of a member's, or removes it if members request
   * no CPU. A busy Kubernetes node shares its CPU in proportion to the requests, and the members
   * should get most of it, because clients are waiting for them.
   */
  private Needs inBackground(Needs needs) {
    ResourceRequirements members = cluster.getSpec().resources();
    // Kubernetes takes the limit as the request where only the limit is set.
    Quantity ofMember = members.getRequests().getOrDefault("cpu", members.getLimits().get("cpu"));
    var resources = new ResourceRequirementsBuilder(needs.resources).removeFromRequests("cpu");
    if (ofMember != null) {
      long millicores = Math.min(millicores(ofMember) / 10, millicores(CPU));
      resources.addToRequests("cpu", new Quantity(millicores + "m"));
    }
    return new Needs(needs.callsMembers, resources.build(), needs.memory);
  }

  private static long millicores(Quantity cpu) {
    return cpu.getNumericalAmount().movePointRight(3).longValue();
  }

  private static Needs carrier() {
    return new Needs(
        true,
        new ResourceRequirementsBuilder()
            .addToRequests("cpu", CPU)
            .addToRequests("memory", MEMORY)
            .addToLimits("memory", new Quantity("512Mi"))
            .build(),
        List.of(value(JvmMemoryBudget.HEAP, HEAP)));
  }

  /**
   * Allows a pod that replays the log as much memory as a member, since both hold the same data.
   * The request is small, so this pod is evicted first when a Kubernetes node runs low on memory.
   */
  private Needs memberWithoutVote(boolean callsMembers) {
    ResourceRequirements members = cluster.getSpec().resources();
    var resources = new ResourceRequirementsBuilder().addToRequests("cpu", CPU);
    OptionalLong limit = JvmMemoryBudget.limit(members);
    if (limit.isPresent()) {
      resources.addToLimits("memory", members.getLimits().get("memory"));
    }
    if (limit.isEmpty() || limit.getAsLong() >= Quantity.getAmountInBytes(MEMORY).longValue()) {
      resources.addToRequests("memory", MEMORY);
    }
    List<EnvVar> users = cluster.getSpec().env();
    var memory = new ArrayList<>(JvmMemoryBudget.environment(members, users));
    users.stream()
        .filter(
            it ->
                it.getName().equals(JvmMemoryBudget.HEAP)
                    || it.getName().equals(JvmMemoryBudget.DATA))
        .forEach(memory::add);
    return new Needs(callsMembers, resources.build(), memory);
  }

  private String address(String pod) {
    return "http://%s.%s.%s.svc:%d"
        .formatted(pod, names.peerService(), cluster.getMetadata().getNamespace(), Ports.ADMIN);
  }

  private List<String> store() {
    if (destination.onVolume()) {
      return List.of("--store=" + STORE_DIRECTORY);
    }
    BucketDestination s3 = destination.s3();
    var words = new ArrayList<String>();
    words.add("--store=s3://%s/%s".formatted(s3.bucket(), s3.prefix()));
    words.add("--s3-region=" + s3.region());
    if (!s3.endpoint().isEmpty()) {
      words.add("--s3-endpoint=" + s3.endpoint());
    }
    return words;
  }

  private Pod pod(String name, HasMetadata owner, List<String> words, Needs needs) {
    var labels = new LinkedHashMap<>(cluster.getSpec().labels());
    // Set the same app.kubernetes.io/name as on the members, because a network policy may require
    // it. Omit the cluster label, so that the Services do not select this pod.
    labels.put("app.kubernetes.io/name", "raft-node");
    labels.put("app.kubernetes.io/managed-by", "raftcluster-operator");
    labels.put(LABEL, owner.getMetadata().getName());
    words.add("--report=/dev/termination-log");
    PodSpec plain = spec(words, needs);
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(cluster.getMetadata().getNamespace())
        .withLabels(labels)
        .withAnnotations(cluster.getSpec().annotations())
        .withOwnerReferences(
            new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .build())
        .endMetadata()
        .withSpec(
            needs.callsMembers && cluster.getSpec().tls().asked()
                ? TlsMount.addTo(plain, names)
                : plain)
        .build();
  }

  private PodSpec spec(List<String> words, Needs needs) {
    var pod =
        new PodSpecBuilder()
            .withRestartPolicy("OnFailure")
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(5L)
            .withSecurityContext(PodTemplates.podSecurity())
            .withImagePullSecrets(cluster.getSpec().imagePullSecrets())
            .withTolerations(cluster.getSpec().tolerations())
            .addNewVolume()
            .withName(TEMPORARY)
            .withNewEmptyDir()
            .endEmptyDir()
            .endVolume();
    if (needs.callsMembers) {
      pod.addNewVolume()
          .withName(ADMIN)
          .withNewSecret()
          .withSecretName(names.adminSecret())
          .addNewItem()
          .withKey(AdminSecretContents.ACCEPTED)
          .withPath(AdminSecretContents.ACCEPTED)
          .endItem()
          .endSecret()
          .endVolume();
    }
    if (destination.onVolume()) {
      pod.addNewVolume()
          .withName(STORE)
          .withNewPersistentVolumeClaim()
          .withClaimName(destination.persistentVolumeClaim().claimName())
          .endPersistentVolumeClaim()
          .endVolume();
    }
    if (!destination.s3().serviceAccountName().isEmpty()) {
      pod.withServiceAccountName(destination.s3().serviceAccountName());
    }
    var container =
        pod.addNewContainer()
            .withName(Names.CONTAINER)
            .withImage(cluster.getSpec().image())
            .withImagePullPolicy("IfNotPresent")
            .withArgs(words)
            .withEnv(environment(needs))
            .withResources(needs.resources)
            .withTerminationMessagePolicy("FallbackToLogsOnError")
            .withSecurityContext(PodTemplates.containerSecurity())
            .addNewVolumeMount()
            .withName(TEMPORARY)
            .withMountPath(TEMPORARY_DIRECTORY)
            .endVolumeMount();
    if (needs.callsMembers) {
      container
          .addNewVolumeMount()
          .withName(ADMIN)
          .withMountPath(ADMIN_DIRECTORY)
          .withReadOnly(true)
          .endVolumeMount();
    }
    if (destination.onVolume()) {
      container.addNewVolumeMount().withName(STORE).withMountPath(STORE_DIRECTORY).endVolumeMount();
    }
    return container.endContainer().build();
  }

  private List<EnvVar> environment(Needs needs) {
    var environment = new ArrayList<EnvVar>();
    if (needs.callsMembers) {
      environment.add(
          value("RAFT_ADMIN_SECRETS", ADMIN_DIRECTORY + "/" + AdminSecretContents.ACCEPTED));
    }
    // A pod without credentials must not fall back to those of its Kubernetes node.
    environment.add(value("AWS_EC2_METADATA_DISABLED", "true"));
    environment.addAll(needs.memory);
    environment.addAll(JvmMemoryBudget.jvmOptions(environment));
    String secret = destination.s3().credentialsSecret();
    if (!secret.isEmpty()) {
      for (String key : KEYS) {
        environment.add(
            new EnvVarBuilder()
                .withName(key)
                .withNewValueFrom()
                .withNewSecretKeyRef()
                .withName(secret)
                .withKey(key)
                .withOptional(key.equals(KEYS.getLast()))
                .endSecretKeyRef()
                .endValueFrom()
                .build());
      }
    }
    return environment;
  }

  private static EnvVar value(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }
}
