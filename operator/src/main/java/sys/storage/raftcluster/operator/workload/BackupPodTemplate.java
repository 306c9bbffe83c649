package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.RaftClusterStatus;

/**
 * What backup, drill, archive and restore pods have in common. Most of it is the members'.
 *
 * <p>These pods always have {@code app.kubernetes.io/name: raft-node}, so a required anti-affinity
 * of the members should select {@code storage.sys/cluster} instead.
 */
record BackupPodTemplate(RaftCluster cluster, DestinationSpec destination) {

  static final String STORE_DIRECTORY = "/backups";
  static final String TEMPORARY_DIRECTORY = "/tmp";

  /** How long the archive goes on when its pod is deleted, so that it outlasts stopping members. */
  static final long LINGER_SECONDS = 8;

  private static final long GRACE_SECONDS = 5;
  private static final String ADMIN_DIRECTORY = "/etc/raft-node/admin";
  private static final String AUTHORITIES_DIRECTORY = "/etc/raft-node/bucket";
  private static final String AUTHORITIES = "ca.crt";
  private static final String KEY_DIRECTORY = "/etc/raft-node/encryption";
  private static final String KEY = "key.txt";

  static final String KEY_FILE = KEY_DIRECTORY + "/" + KEY;

  /**
   * What a pod does.
   *
   * @param words the command and its arguments
   * @param settings environment variables. New settings go here, because an image of an earlier
   *     release refuses arguments that it does not know
   */
  record Task(List<String> words, Map<String, String> settings, BackupPodNeeds needs) {}

  /**
   * Builds a pod.
   *
   * @param marks more labels
   */
  WantedPod build(
      String name, HasMetadata owner, Task task, String restartPolicy, Map<String, String> marks) {
    RaftClusterSpec spec = cluster.getSpec();
    var own = new TreeMap<>(marks);
    own.put(BackupPods.LABEL, owner.getMetadata().getName());
    PodSpec plain = spec(task, restartPolicy);
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(cluster.getMetadata().getNamespace())
            .withLabels(BackupPodLabels.of(spec, own))
            .withAnnotations(PodTemplates.annotations(spec))
            .addNewOwnerReference()
            .withApiVersion(owner.getApiVersion())
            .withKind(owner.getKind())
            .withName(owner.getMetadata().getName())
            .withUid(owner.getMetadata().getUid())
            .withController(true)
            .endOwnerReference()
            .endMetadata()
            .withSpec(
                task.needs.callsMembers() && Protection.of(cluster).tls().asked()
                    ? TlsMount.addTo(plain, names())
                    : plain)
            .build();
    return WantedPod.sealed(owner, pod, spec.resources());
  }

  /**
   * A broken update is when the backups matter most, so a new image must first work in a member.
   */
  private String image() {
    return Optional.ofNullable(cluster.getStatus())
        .map(RaftClusterStatus::image)
        .filter(it -> !it.isEmpty())
        .orElse(cluster.getSpec().image());
  }

  private Names names() {
    return new Names(cluster.getMetadata().getName());
  }

  /** Begins the spec of a pod that may run wherever a member may, with the same identity. */
  static PodSpecBuilder besideMembers(RaftClusterSpec spec) {
    // There is no activeDeadlineSeconds: it does not cover a pod that is never scheduled, and it
    // would put the pod under other quotas than the members. The operator keeps the deadlines.
    var pod =
        new PodSpecBuilder()
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(GRACE_SECONDS)
            .withSecurityContext(PodTemplates.podSecurity(spec))
            .withImagePullSecrets(spec.imagePullSecrets())
            .withTolerations(spec.tolerations());
    // The rules between pods are left out. They spread the members, and may leave no node free.
    if (spec.affinity().getNodeAffinity() != null) {
      pod.withNewAffinity().withNodeAffinity(spec.affinity().getNodeAffinity()).endAffinity();
    }
    if (!spec.priorityClassName().isEmpty()) {
      pod.withPriorityClassName(spec.priorityClassName());
    }
    return pod;
  }

  private PodSpec spec(Task task, String restartPolicy) {
    RaftClusterSpec spec = cluster.getSpec();
    PodSpecBuilder pod = besideMembers(spec).withRestartPolicy(restartPolicy);
    if (!destination.s3().serviceAccountName().isEmpty()) {
      pod.withServiceAccountName(destination.s3().serviceAccountName());
    }
    if (task.settings.containsKey(BackupPodEnvironment.LINGER)) {
      pod.withTerminationGracePeriodSeconds(LINGER_SECONDS + GRACE_SECONDS);
    }
    var container = new ContainerBuilder();
    var settings = new TreeMap<>(task.settings);
    mountFiles(pod, container, settings, task.needs);
    container
        .withName(Names.CONTAINER)
        .withImage(image())
        .withImagePullPolicy(PullPolicy.of(image()))
        .withArgs(task.words.stream().map(BackupPodEnvironment::literal).toList())
        .addToArgs("--report=/dev/termination-log")
        .withEnv(BackupPodEnvironment.of(spec, task.needs, settings, destination))
        .withResources(task.needs.resources())
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withSecurityContext(PodTemplates.containerSecurity(spec));
    return pod.withContainers(container.build()).build();
  }

  private void mountFiles(
      PodSpecBuilder pod,
      ContainerBuilder container,
      Map<String, String> settings,
      BackupPodNeeds needs) {
    pod.addNewVolume().withName(PodTemplates.TEMPORARY).withNewEmptyDir().endEmptyDir().endVolume();
    container
        .addNewVolumeMount()
        .withName(PodTemplates.TEMPORARY)
        .withMountPath(TEMPORARY_DIRECTORY)
        .endVolumeMount();
    if (needs.callsMembers()) {
      String key = AdminSecretContents.ACCEPTED;
      pod.addToVolumes(file("admin-secrets", names().adminSecret(), key, /* optional= */ false));
      container.addToVolumeMounts(readOnly("admin-secrets", ADMIN_DIRECTORY));
      settings.put("RAFT_ADMIN_SECRETS", ADMIN_DIRECTORY + "/" + key);
    }
    String secret = destination.credentialsSecret();
    if (!secret.isEmpty()) {
      pod.addToVolumes(file("bucket-ca", secret, AUTHORITIES, /* optional= */ true));
      container.addToVolumeMounts(readOnly("bucket-ca", AUTHORITIES_DIRECTORY));
      settings.put(BackupPodEnvironment.AUTHORITIES, AUTHORITIES_DIRECTORY + "/" + AUTHORITIES);
    }
    if (destination.encryption().asked()) {
      // Without the Secret the pod starts, and its command fails with a message that says so.
      pod.addToVolumes(
          file("backup-key", destination.encryption().keySecret(), KEY, /* optional= */ true));
      container.addToVolumeMounts(readOnly("backup-key", KEY_DIRECTORY));
    }
    if (destination.onVolume()) {
      pod.addNewVolume()
          .withName("store")
          .withNewPersistentVolumeClaim()
          .withClaimName(destination.persistentVolumeClaim().claimName())
          .endPersistentVolumeClaim()
          .endVolume();
      container
          .addNewVolumeMount()
          .withName("store")
          .withMountPath(STORE_DIRECTORY)
          .endVolumeMount();
    }
  }

  private static Volume file(String volume, String secret, String key, boolean optional) {
    return new VolumeBuilder()
        .withName(volume)
        .withNewSecret()
        .withSecretName(secret)
        .withOptional(optional)
        .addNewItem()
        .withKey(key)
        .withPath(key)
        .endItem()
        .endSecret()
        .build();
  }

  private static VolumeMount readOnly(String volume, String directory) {
    return new VolumeMountBuilder()
        .withName(volume)
        .withMountPath(directory)
        .withReadOnly(true)
        .build();
  }
}
