package sys.storage.harness.simulation.script.play;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sys.storage.harness.simulation.script.MemberName;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.SimulatedProcess;
import sys.storage.raft.core.configuration.MemberId;

/** The members that each machine has hosted, in the order of its disks. */
final class Members {

  private final Map<String, List<MemberId>> ofMachine = new TreeMap<>();

  /** Records a member. The order in which members are first seen determines their disk numbers. */
  void saw(MemberId member) {
    List<MemberId> known = ofMachine.computeIfAbsent(member.name(), _ -> new ArrayList<>());
    if (!known.contains(member)) {
      known.add(member);
    }
  }

  /** Records the identity of every running process, including those that belong to no cluster. */
  void look(SimulatedCluster cluster) {
    cluster.machines().forEach(it -> it.process().map(SimulatedProcess::id).ifPresent(this::saw));
  }

  /**
   * @throws IllegalArgumentException when the machine never had that disk
   */
  MemberId find(MemberName name) {
    List<MemberId> known = ofMachine.getOrDefault(name.node(), List.of());
    int disk = name.disk() == MemberName.NEWEST ? known.size() : name.disk();
    if (disk < 1 || disk > known.size()) {
      throw new IllegalArgumentException(
          "no member %s: %s has had %d disks".formatted(name, name.node(), known.size()));
    }
    return known.get(disk - 1);
  }

  boolean knows(MemberId member) {
    return ofMachine.getOrDefault(member.name(), List.of()).contains(member);
  }

  /**
   * The member's name in a scenario. It includes the disk number unless that disk is the newest.
   */
  MemberName name(MemberId member) {
    List<MemberId> known = ofMachine.getOrDefault(member.name(), List.of());
    int place = known.indexOf(member) + 1;
    return new MemberName(member.name(), place == known.size() ? MemberName.NEWEST : place);
  }
}
