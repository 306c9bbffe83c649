package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * Changes the labels and annotations of running pods. Any change of the pod template would restart
 * them, so the template stays {@linkplain PinnedPodTemplate pinned} until the next rolling update.
 *
 * <p>A change of {@code podAnnotations} does restart the pods, because webhooks read them when a
 * pod is created. The exception is the removal of a restart command, which a sync may do at any
 * time.
 */
public final class PodMetadata {

  private static final Set<String> RESTART_COMMANDS =
      Set.of("restarted", "kubectl.kubernetes.io/restartedAt");

  private PodMetadata() {}

  /** A digest of what only a restart can change, without the restart commands. */
  static String restartDigest(RaftClusterSpec spec, PodTemplateSpec template) {
    var annotations = new TreeMap<>(spec.podAnnotations());
    annotations.keySet().removeAll(RESTART_COMMANDS);
    return Digest.of(Digest.of(template.getSpec()) + annotations);
  }

  /** Whether the spec has a restart command that the StatefulSet's template lacks. */
  static boolean commandsRestart(RaftClusterSpec spec, StatefulSet set) {
    Map<String, String> known = set.getSpec().getTemplate().getMetadata().getAnnotations();
    return PodTemplates.annotations(spec).entrySet().stream()
        .anyMatch(it -> RESTART_COMMANDS.contains(it.getKey()) && !known.entrySet().contains(it));
  }

  /**
   * Returns the pods that need a {@link #patch}.
   *
   * @param set the voters' StatefulSet, whose template the read replicas share
   */
  public static List<Pod> outdated(RaftCluster cluster, Optional<StatefulSet> set, List<Pod> pods) {
    Optional<ObjectMeta> pinned = set.flatMap(PinnedPodTemplate::pinnedMetadata);
    return pods.stream().filter(pod -> !changes(cluster, pinned, pod).isEmpty()).toList();
  }

  /**
   * Returns the merge patch of a pod's metadata. The selector label and the serving label get a
   * patch of their own, because the API server may refuse the user's entries.
   */
  public static Map<String, Object> patch(RaftCluster cluster, Optional<StatefulSet> set, Pod pod) {
    var own = new TreeMap<>(Labels.selector(cluster.getMetadata().getName()));
    ServingLabel.change(cluster, pod).ifPresent(it -> own.put(ServingLabel.KEY, it));
    return pod.getMetadata().getLabels().entrySet().containsAll(own.entrySet())
        ? changes(cluster, set.flatMap(PinnedPodTemplate::pinnedMetadata), pod).toMergePatch()
        : Map.of("resourceVersion", pod.getMetadata().getResourceVersion(), "labels", own);
  }

  private static MetadataPatch changes(RaftCluster cluster, Optional<ObjectMeta> pinned, Pod pod) {
    var patch = new MetadataPatch(pod.getMetadata(), pinned.orElseGet(ObjectMeta::new));
    if (pinned.isPresent() || MetadataPatch.wasPatched(pod.getMetadata())) {
      RaftClusterSpec spec = cluster.getSpec();
      var labels = new TreeMap<>(spec.labels());
      labels.putAll(spec.podLabels());
      patch.inherit(labels, spec.annotations());
      var reserved = new TreeSet<>(Labels.of(cluster.getMetadata().getName()).keySet());
      reserved.addAll(
          List.of(Labels.TLS, Labels.POD_NAME, ServingLabel.KEY, "controller-revision-hash"));
      var ofTemplate = new TreeSet<>(spec.podAnnotations().keySet());
      ofTemplate.add(PodTemplates.SCRATCH_VOLUMES);
      patch.keep(reserved, ofTemplate);
    }
    ServingLabel.change(cluster, pod).ifPresent(it -> patch.labels().put(ServingLabel.KEY, it));
    return patch;
  }
}
