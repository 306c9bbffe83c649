package sys.storage.harness.simulation.world.operator;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.harness.simulation.invariant.MembersInUse;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.Readiness;
import sys.storage.raftcluster.operator.workload.Names;

/** The StatefulSet of the read replicas. Each pod's volume is deleted with the pod. */
final class SimulatedReplicas {

  private final SimulatedCluster machines;
  private final MembersInUse inUse;
  private final Names names;
  private final SortedMap<Integer, Pod> pods = new TreeMap<>();
  private int replicas;
  private long serial;

  private record Pod(String uid, Optional<MemberId> member) {}

  SimulatedReplicas(SimulatedCluster machines, MembersInUse inUse, Names names) {
    this.machines = machines;
    this.inUse = inUse;
    this.names = names;
  }

  /** How many pods the StatefulSet is to have. */
  int replicas() {
    return replicas;
  }

  void scale(int wanted) {
    replicas = wanted;
  }

  /**
   * Creates and deletes pods as the StatefulSet controller does.
   *
   * @return the names of new pods
   */
  List<String> settle() {
    List.copyOf(pods.tailMap(replicas).keySet()).forEach(this::remove);
    var created = new TreeMap<Integer, String>();
    for (int ordinal = 0; ordinal < replicas; ordinal++) {
      if (!pods.containsKey(ordinal)) {
        pods.put(ordinal, new Pod("replica-" + ++serial, Optional.empty()));
        created.put(ordinal, name(ordinal));
      }
    }
    return List.copyOf(created.values());
  }

  private String name(int ordinal) {
    return names.readReplicas() + "-" + ordinal;
  }

  /** Records that a member has started in the pod of the same name. */
  void started(MemberId member) {
    names
        .readOrdinal(member.name())
        .ifPresent(ordinal ->
            pods.computeIfPresent(ordinal, (_, pod) -> new Pod(pod.uid, Optional.of(member))));
  }

  /** Deletes the pod if it still has this UID. */
  void delete(String name, String uid) {
    names
        .readOrdinal(name)
        .ifPresent(ordinal -> {
          Pod pod = pods.get(ordinal);
          if (pod != null && pod.uid.equals(uid)) {
            remove(ordinal);
          }
        });
  }

  /** Simulates the loss of the pod's Kubernetes node, which removes the pod and its volume. */
  void lose(String name) {
    names.readOrdinal(name).ifPresent(this::remove);
  }

  private void remove(int ordinal) {
    Pod pod = pods.remove(ordinal);
    if (pod != null) {
      pod.member.ifPresent(inUse::lost);
      Machine machine = machines.machine(name(ordinal));
      machine.kill();
      machine.wipe();
    }
  }

  List<String> podNames() {
    return pods.keySet().stream().map(this::name).toList();
  }

  SortedMap<Integer, ObservedPod> observed() {
    var observed = new TreeMap<Integer, ObservedPod>();
    pods.forEach((ordinal, pod) ->
        observed.put(
            ordinal, RunningPod.of(name(ordinal), ordinal, pod.uid, Readiness.STEADY, false)));
    return observed;
  }
}
