package sys.storage.harness.simulation.display.recording;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import sys.storage.harness.simulation.script.play.World;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.network.Network;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.Probe;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.harness.simulation.world.operator.SimulatedKubernetes;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Claim;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Member;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Part;

/**
 * Captures frames of a cluster that an operator manages, without affecting it. A frame shows only
 * the state of the members and of the network between them.
 */
public final class Camera {

  /** The number of entries of each log that a frame shows. */
  private static final int SHOWN_ENTRIES = 12;

  private final Logs logs = new Logs();
  private final Map<String, MemberId> latest = new HashMap<>();
  private Pods pods = new Pods(List.of(), List.of());

  private record Pods(List<String> all, List<String> running) {}

  /** The probe that feeds this camera. It must observe the run from the start. */
  public Probe probe() {
    return logs;
  }

  /** Index of a client's write in the log of a pod's member; empty when it is not there. */
  public Optional<Long> indexOf(String pod, long value) {
    return Optional.ofNullable(latest.get(pod))
        .flatMap(member -> logs.find(member, value))
        .map(ClusterDisplayFrame.LogEntry::index);
  }

  /**
   * Whether members or pods have changed since the last call. Most events change nothing that a
   * frame shows, and capturing a frame costs more than running an event.
   */
  public boolean isDue(World world) {
    List<String> all = world.operated().orElseThrow().kubernetes().podNames();
    var now = new Pods(all, all.stream().filter(it -> world.cluster().machine(it).isUp()).toList());
    boolean same = now.equals(pods);
    pods = now;
    return logs.haveChanged() || !same;
  }

  /** Captures a frame of the current state. */
  public ClusterDisplayFrame take(World world, long nowNanos) {
    SimulatedCluster cluster = world.cluster();
    SimulatedKubernetes kubernetes = world.operated().orElseThrow().kubernetes();
    List<Machine> machines = kubernetes.podNames().stream().map(cluster::machine).toList();
    var running = new ArrayList<SimulatedMember>();
    for (Machine machine : machines) {
      machine.process().ifPresent(it -> latest.put(machine.name(), it.id()));
      machine.member().filter(_ -> !machine.isPaused()).ifPresent(running::add);
    }
    List<SortedSet<Integer>> sides = sides(machines, cluster.network());
    return new ClusterDisplayFrame(
        nowNanos,
        kubernetes.wanted(),
        machines.stream().map(this::member).toList(),
        sides,
        sides.stream().flatMap(side -> claims(side, running, cluster.network()).stream()).toList());
  }

  private Member member(Machine machine) {
    int number = Logs.number(machine.name());
    List<ClusterDisplayFrame.LogEntry> log =
        Optional.ofNullable(latest.get(machine.name()))
            .map(id -> logs.last(id, SHOWN_ENTRIES))
            .orElse(List.of());
    if (machine.member().isEmpty()) {
      return new Member(number, machine.isUp() ? Part.BLANK : Part.DOWN, 0, 0, log);
    }
    SimulatedMember member = machine.member().get();
    CoreStatus status = member.status();
    return new Member(number, part(member.id(), status), status.term(), status.commitIndex(), log);
  }

  private static Part part(MemberId member, CoreStatus status) {
    return switch (status.role()) {
      case LEADER -> Part.LEADER;
      case CANDIDATE, PRE_CANDIDATE -> Part.CANDIDATE;
      case RETIRED -> Part.BLANK;
      case FOLLOWER -> status.configuration().isVoter(member) ? Part.FOLLOWER : Part.LEARNER;
    };
  }

  /** Groups of pods that can reach each other, directly or through other pods. */
  private static List<SortedSet<Integer>> sides(List<Machine> machines, Network network) {
    var sides = new ArrayList<SortedSet<Integer>>();
    var left = new ArrayList<>(machines);
    while (!left.isEmpty()) {
      var group = new ArrayList<>(List.of(left.removeFirst()));
      for (int i = 0; i < group.size(); i++) {
        String from = group.get(i).name();
        List<Machine> heard =
            left.stream().filter(other -> connects(network, from, other.name())).toList();
        group.addAll(heard);
        left.removeAll(heard);
      }
      var side = new TreeSet<Integer>();
      group.forEach(machine -> side.add(Logs.number(machine.name())));
      sides.add(side);
    }
    return sides;
  }

  private static boolean connects(Network network, String one, String other) {
    return !network.isCut(one, other) && !network.isCut(other, one);
  }

  /** The leaders on this side of a partition or, if there is none, the most up-to-date voter. */
  private List<Claim> claims(
      SortedSet<Integer> side, List<SimulatedMember> running, Network network) {
    List<SimulatedMember> here =
        running.stream().filter(it -> side.contains(Logs.number(it.id().name()))).toList();
    List<Claim> leaders =
        here.stream()
            .filter(it -> it.status().role() == Role.LEADER)
            .map(it -> claim(it, true, followers(it, here, network)))
            .toList();
    if (!leaders.isEmpty()) {
      return leaders;
    }
    return here.stream()
        .filter(it -> it.status().configuration().isVoter(it.id()))
        .max(
            Comparator.comparingLong((SimulatedMember it) -> it.status().lastTerm())
                .thenComparingLong(it -> it.status().lastIndex())
                .thenComparing(SimulatedMember::id, Comparator.reverseOrder()))
        .map(it -> List.of(claim(it, false, here.stream().map(SimulatedMember::id).toList())))
        .orElse(List.of());
  }

  /** The members that follow or have just voted for the leader, and that can reach it. */
  private List<MemberId> followers(
      SimulatedMember leader, List<SimulatedMember> here, Network network) {
    long term = leader.status().term();
    return here.stream()
        .filter(it -> it.status().term() == term)
        .filter(it ->
            it.status().leader().or(() -> logs.vote(it.id(), term)).stream()
                .anyMatch(leader.id()::equals))
        .filter(it -> connects(network, leader.id().name(), it.id().name()))
        .map(SimulatedMember::id)
        .toList();
  }

  private static Claim claim(SimulatedMember by, boolean leads, Collection<MemberId> agree) {
    return Claim.of(
        by.id(),
        leads,
        by.status().term(),
        by.status().configuration(),
        agree,
        member -> Logs.number(member.name()));
  }
}
