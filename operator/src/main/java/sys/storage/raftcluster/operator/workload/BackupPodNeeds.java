package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * The access and resources that a backup, drill, archive or restore pod needs. The pod has a limit
 * wherever the members have one, and never a higher one. It therefore passes the quotas that demand
 * limits, and the maximum of a LimitRange.
 *
 * <p>If Kubernetes still forbids the pod, the operator tries again with exactly the members'
 * resources.
 *
 * @param callsMembers whether the pod gets the credentials for the members' admin API
 * @param memory the environment variables that divide the pod's memory
 */
record BackupPodNeeds(boolean callsMembers, ResourceRequirements resources, List<EnvVar> memory) {

  private static final Quantity CPU = new Quantity("100m");
  private static final Quantity MEMORY = new Quantity("256Mi");
  private static final Quantity MEMORY_LIMIT = new Quantity("512Mi");
  private static final long HEAP_MEBIBYTES = 192;
  private static final String SCRATCH = "ephemeral-storage";

  /** The needs of a pod that only passes data on. */
  static BackupPodNeeds ofCarrier(RaftClusterSpec spec) {
    Quantity limit = atMostLimit(MEMORY_LIMIT, spec, "memory");
    long heap = Math.min(HEAP_MEBIBYTES, (limit.getNumericalAmount().longValue() >> 20) / 2);
    return new BackupPodNeeds(
        true,
        common(spec).addToLimits("memory", limit).build(),
        List.of(new EnvVarBuilder().withName(JvmMemoryBudget.HEAP).withValue(heap + "m").build()));
  }

  /**
   * Allows a pod that replays the log as much memory as a member, since both hold the same data.
   * The request is small, so this pod is evicted first when a Kubernetes node runs low on memory.
   * The pod keeps a copy of the backup in /tmp, so it also gets the members' ephemeral storage.
   */
  static BackupPodNeeds ofTrialMember(RaftClusterSpec spec, boolean callsMembers) {
    var resources = common(spec);
    limit(spec, "memory").ifPresent(it -> resources.addToLimits("memory", it));
    limit(spec, SCRATCH).ifPresent(it -> resources.addToLimits(SCRATCH, it));
    Optional.ofNullable(spec.resources().getRequests().get(SCRATCH))
        .ifPresent(it -> resources.addToRequests(SCRATCH, it));
    var memory = new ArrayList<>(JvmMemoryBudget.environment(spec.resources(), spec.env()));
    spec.env().stream()
        .filter(it -> Set.of(JvmMemoryBudget.HEAP, JvmMemoryBudget.DATA).contains(it.getName()))
        .forEach(memory::add);
    return new BackupPodNeeds(callsMembers, resources.build(), memory);
  }

  /**
   * Lowers the pod's CPU request to at most a tenth of a member's, or removes it if members request
   * no CPU. A busy Kubernetes node shares its CPU in proportion to the requests, and the members
   * should get most of it, because clients are waiting for them.
   */
  BackupPodNeeds inBackground(RaftClusterSpec spec) {
    var lowered = new ResourceRequirementsBuilder(resources).removeFromRequests("cpu");
    // Kubernetes takes the limit as the request where only the limit is set.
    Optional.ofNullable(spec.resources().getRequests().get("cpu"))
        .or(() -> limit(spec, "cpu"))
        .map(ofMember -> Math.min(millicores(ofMember) / 10, millicores(CPU)))
        .ifPresent(it -> lowered.addToRequests("cpu", new Quantity(it + "m")));
    return new BackupPodNeeds(callsMembers, lowered.build(), memory);
  }

  private static ResourceRequirementsBuilder common(RaftClusterSpec spec) {
    var resources =
        new ResourceRequirementsBuilder()
            .addToRequests("cpu", atMostLimit(CPU, spec, "cpu"))
            .addToRequests("memory", atMostLimit(MEMORY, spec, "memory"));
    limit(spec, "cpu").ifPresent(it -> resources.addToLimits("cpu", it));
    return resources;
  }

  private static Optional<Quantity> limit(RaftClusterSpec spec, String resource) {
    return Optional.ofNullable(spec.resources().getLimits().get(resource));
  }

  private static Quantity atMostLimit(Quantity wanted, RaftClusterSpec spec, String resource) {
    return limit(spec, resource).filter(it -> it.compareTo(wanted) < 0).orElse(wanted);
  }

  private static long millicores(Quantity cpu) {
    return cpu.getNumericalAmount().movePointRight(3).longValue();
  }
}
