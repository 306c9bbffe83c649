package sys.storage.raftcluster.operator.model;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.RaftClusterStatus;

/** A resource that tools call current has its spec in effect on every member. */
final class WaitRules {
  private WaitRules() {}

  /** Returns how the real pods and disks differ from the spec. */
  static Optional<String> shortfall(World world) {
    if (!List.copyOf(world.pods.keySet()).equals(ordinals(world.spec()))) {
      return Optional.of("the pods are " + world.pods.keySet());
    }
    long bytes = Quantity.parse(world.spec().storageSize()).getNumericalAmount().longValue();
    for (FakePod pod : world.pods.values()) {
      if (pod.revision != world.revision() || !world.isAvailable(pod)) {
        return Optional.of(
            "pod %d does not serve with the current template".formatted(pod.ordinal));
      }
      // The real operator lists the claims before each report.
      if (world.claim(pod.ordinal).bytes < bytes && !world.informers.showOlderClaims()) {
        return Optional.of("claim %d is too small".formatted(pod.ordinal));
      }
    }
    return Optional.empty();
  }

  static void currentMeansInEffect(World world, Acting operator, RaftClusterStatus status) {
    if (ToolVerdict.of(world.resource.generation(), status) != ToolVerdict.CURRENT) {
      return;
    }
    if (operator.shortfall.isPresent()) {
      throw new Broken("CurrentMeansInEffect", operator.shortfall.get());
    }
    Configuration members = operator.seen.configuration();
    List<String> wanted = ordinals(operator.spec).stream().map(world.names::pod).toList();
    if (!wanted.isEmpty()
        && (members.isJoint()
            || !members.voters().stream().map(MemberId::name).toList().equals(wanted))) {
      throw new Broken("CurrentMeansInEffect", "the members are " + members);
    }
  }

  private static List<Integer> ordinals(RaftClusterSpec spec) {
    return IntStream.range(0, spec.replicas()).boxed().toList();
  }
}
