package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A backup, drill, archive or restore pod as it should be.
 *
 * @param owner the RaftBackup or RaftCluster that the pod works for
 * @param ofMembers the members' resources
 */
public record WantedPod(HasMetadata owner, Pod pod, ResourceRequirements ofMembers) {

  /** Records the digest of the pod. What is added later is no reason to replace the pod. */
  static WantedPod sealed(HasMetadata owner, Pod pod, ResourceRequirements ofMembers) {
    String digest = Digest.of(Digest.of(pod) + Digest.of(ofMembers));
    pod.getMetadata().getAnnotations().put(DesiredObjects.DIGEST, digest);
    return new WantedPod(owner, pod, ofMembers);
  }

  public String name() {
    return pod.getMetadata().getName();
  }

  /** A text that changes whenever the pod must be replaced. */
  public String digest() {
    return digestOf(pod);
  }

  /** Compares digests only, because the API server and webhooks add to a pod. */
  public boolean isMetBy(Pod found) {
    return digest().equals(digestOf(found));
  }

  private static String digestOf(Pod pod) {
    return pod.getMetadata().getAnnotations().getOrDefault(DesiredObjects.DIGEST, "");
  }

  /**
   * The pod with exactly the members' resources, which every LimitRange admits that admits them.
   */
  public Pod sizedAsMember() {
    return edited(container -> container.setResources(ofMembers)).pod;
  }

  /**
   * Tells a scheduled backup what its retention must know.
   *
   * @param keep the name of the backup that must not be deleted
   * @param check the names of backups whose files may be gone
   */
  public WantedPod withRetention(Optional<String> keep, List<String> check) {
    WantedPod keeping = keep.map(it -> with(BackupPodEnvironment.KEEP, it)).orElse(this);
    return check.isEmpty()
        ? keeping
        : keeping.with(BackupPodEnvironment.CHECK, String.join(",", check));
  }

  /**
   * Makes the pod ready while its bytes move. The probe begins shortly before the earliest
   * deadline, because an image of an earlier release fails it, and each failure causes an event.
   */
  WantedPod withProgressProbe() {
    Probe probe =
        new ProbeBuilder()
            .withNewHttpGet()
            .withPath("/")
            .withNewPort(Ports.ADMIN)
            .endHttpGet()
            .withInitialDelaySeconds(35 * 60)
            .withPeriodSeconds(60)
            .withTimeoutSeconds(10)
            .build();
    return with(BackupPodEnvironment.PROBE, Integer.toString(Ports.ADMIN))
        .edited(container -> container.setReadinessProbe(probe));
  }

  WantedPod with(String variable, String value) {
    return edited(container -> container.getEnv().add(BackupPodEnvironment.text(variable, value)));
  }

  /** Adds an annotation unless the user has set it. A pod that lacks the annotation is replaced. */
  WantedPod withDefaultAnnotation(String name, String value) {
    Pod copy = new PodBuilder(pod).build();
    copy.getMetadata().getAnnotations().putIfAbsent(name, value);
    return sealed(owner, copy, ofMembers);
  }

  WantedPod withArgument(String word) {
    return edited(container -> container.getArgs().add(BackupPodEnvironment.literal(word)));
  }

  private WantedPod edited(Consumer<Container> edit) {
    Pod copy = new PodBuilder(pod).build();
    edit.accept(copy.getSpec().getContainers().getFirst());
    return new WantedPod(owner, copy, ofMembers);
  }
}
