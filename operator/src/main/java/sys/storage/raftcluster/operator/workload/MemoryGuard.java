package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * Keeps a pod template that cannot hold the data out of the StatefulSets. Restarting no pod would
 * not be enough, because Kubernetes gives the template to every evicted or added pod, and to all
 * read replicas. The size of the data comes from the status, so that every write of a StatefulSet
 * comes to the same decision, also while no member runs.
 */
public final class MemoryGuard {

  /**
   * Annotation with the template from before a {@link MemoryReduction}. It is kept until all pods
   * are updated, so that the update can be undone if the data outgrows it.
   */
  private static final String LARGER = "storage.sys/larger-pod-template";

  /** Annotation that is present while the larger template is used in place of the spec's. */
  private static final String REFUSED = "storage.sys/update-refused";

  /** Annotation with the capacity in MiB from before a raise, until that raise is in effect. */
  private static final String RAISED_FROM = "storage.sys/pod-capacity-raised-from";

  /** The prefix of the annotations that describe the template in use. */
  private static final String OF_PINNED_TEMPLATE = "storage.sys/pod-";

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** A template to write, with the StatefulSet's annotations that describe it. */
  record Choice(PodTemplateSpec template, Map<String, String> annotations) {

    boolean refusesUpdate() {
      return annotations.containsKey(REFUSED);
    }
  }

  private MemoryGuard() {}

  /** Returns the spec's update if it may leave the members less memory. */
  public static Optional<MemoryReduction> reduction(
      RaftCluster cluster, Optional<StatefulSet> existing) {
    if (existing.isEmpty()) {
      return Optional.of(new MemoryReduction(Optional.empty(), cluster.getSpec(), false));
    }
    PodMemory current = PodMemory.of(existing.get().getSpec().getTemplate());
    PodMemory from = before(existing.get());
    PodMemory to = PodMemory.of(cluster.getSpec().resources(), cluster.getSpec().env());
    if (raisedFrom(existing.get()).filter(former -> former <= to.capacity()).isPresent()
        && !to.isFarTooSmallFor(recordedData(cluster))) {
      // The voters still run with no more than this, so a rollback takes nothing from them.
      return Optional.empty();
    }
    return to.capacity() < from.capacity() || (from.limit().isEmpty() && to.limit().isPresent())
        ? Optional.of(new MemoryReduction(Optional.of(from), cluster.getSpec(), current.equals(to)))
        : Optional.empty();
  }

  /** Returns the size of the data in MiB by which the template is chosen. */
  public static long recordedData(RaftCluster cluster) {
    return cluster.getStatus() == null ? 0 : cluster.getStatus().dataMiB();
  }

  static Choice choose(
      RaftCluster cluster, Names names, Optional<StatefulSet> existing, boolean tls) {
    var wanted = PinnedPodTemplate.of(cluster, names, existing.map(MemoryGuard::unpinned), tls);
    var annotations = new TreeMap<>(wanted.annotations());
    if (existing.isPresent()) {
      StatefulSet set = existing.get();
      Optional<MemoryReduction> reduction = reduction(cluster, existing);
      if (reduction.isPresent()) {
        String larger =
            larger(set).orElseGet(() -> PinnedPodTemplate.inUse(set, wanted.template()));
        if (reduction.get().isRefusedFor(recordedData(cluster))) {
          return keep(set, larger);
        }
        annotations.put(LARGER, larger);
      } else if (annotation(set, LARGER).isPresent()) {
        // An annotation that is merely no longer wanted would not count as drift.
        annotations.put(LARGER, "");
      }
      long former = raisedFrom(set).orElseGet(() -> before(set).capacity());
      if (former < PodMemory.of(wanted.template()).capacity()) {
        annotations.put(RAISED_FROM, Long.toString(former));
      } else if (annotation(set, RAISED_FROM).isPresent()) {
        annotations.put(RAISED_FROM, "");
      }
    }
    return new Choice(wanted.template(), annotations);
  }

  private static Choice keep(StatefulSet set, String larger) {
    PodTemplateSpec template = parse(larger);
    var annotations = new TreeMap<String, String>();
    if (PodMemory.of(template).equals(PodMemory.of(set.getSpec().getTemplate()))) {
      // These still describe the template, so that reverting the spec restarts no member.
      annotations.putAll(set.getMetadata().getAnnotations());
      annotations.keySet().removeIf(name -> !name.startsWith(OF_PINNED_TEMPLATE));
    }
    annotations.put(LARGER, larger);
    annotations.put(REFUSED, "true");
    return new Choice(template, annotations);
  }

  /**
   * Drops the recorded generation if the update was refused. A refused update is still wanted,
   * although the StatefulSet was written for its generation.
   */
  private static StatefulSet unpinned(StatefulSet set) {
    return annotation(set, REFUSED).isEmpty()
        ? set
        : new StatefulSetBuilder(set)
            .editMetadata()
            .removeFromAnnotations(DesiredObjects.GENERATION)
            .endMetadata()
            .build();
  }

  private static Optional<String> larger(StatefulSet set) {
    return annotation(set, LARGER)
        .filter(text -> text.startsWith("{") && text.contains("\"containers\""))
        .filter(_ -> annotation(set, REFUSED).isPresent() || isUpdating(set));
  }

  /** The memory with which an update is compared. */
  private static PodMemory before(StatefulSet set) {
    return PodMemory.of(larger(set).map(MemoryGuard::parse).orElse(set.getSpec().getTemplate()));
  }

  /**
   * Returns the capacity from before a raise that is not in effect yet. This also checks readiness,
   * because a single voter counts as updated even if its new pod never starts.
   */
  private static Optional<Long> raisedFrom(StatefulSet set) {
    return annotation(set, RAISED_FROM)
        .filter(text -> text.matches("[0-9]{1,18}"))
        .filter(_ ->
            isUpdating(set)
                || Objects.requireNonNullElse(set.getStatus().getReadyReplicas(), 0) == 0)
        .map(Long::valueOf);
  }

  private static boolean isUpdating(StatefulSet set) {
    StatefulSetStatus status = set.getStatus();
    return status == null
        || !Objects.equals(status.getObservedGeneration(), set.getMetadata().getGeneration())
        || Objects.requireNonNullElse(status.getUpdatedReplicas(), 0)
            < Objects.requireNonNullElse(status.getReplicas(), 0);
  }

  private static Optional<String> annotation(StatefulSet set, String name) {
    return Optional.ofNullable(set.getMetadata().getAnnotations().get(name))
        .filter(text -> !text.isEmpty());
  }

  private static PodTemplateSpec parse(String text) {
    return JSON.unmarshal(text, PodTemplateSpec.class);
  }
}
