package sys.storage.harness.simulation.world.cluster;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.network.Network;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.NodeOptions;
import sys.storage.harness.simulation.world.node.Probe;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.harness.simulation.world.node.SimulatedProcess;
import sys.storage.harness.simulation.world.node.Surroundings;
import sys.storage.harness.simulation.world.timeline.Timeline;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.message.Message;

/** All machines, by name, and the network between them. */
public final class SimulatedCluster implements Surroundings {

  private final Timeline timeline;
  private final Choices choices;
  private final Network network;
  private final NodeOptions options;
  private final Probe probe;
  private final double clockDrift;
  private final Map<String, Machine> machines = new TreeMap<>();
  private boolean leases;
  private Interceptor interceptor = (message, carry) -> carry.accept(message);

  /**
   * @param clockDrift the fraction by which clocks may run fast or slow
   */
  public SimulatedCluster(
      Timeline timeline,
      Choices choices,
      Network network,
      NodeOptions options,
      Probe probe,
      double clockDrift) {
    this.timeline = timeline;
    this.choices = choices;
    this.network = network;
    this.options = options;
    this.probe = probe;
    this.clockDrift = clockDrift;
  }

  /** The machine with this name, which is created on first use. */
  public Machine machine(String name) {
    return machines.computeIfAbsent(name, made -> new Machine(made, this, choices, clockDrift));
  }

  public Collection<Machine> machines() {
    return machines.values();
  }

  /** The member with the highest term among those that consider themselves leader, if any. */
  public Optional<SimulatedMember> leader() {
    Optional<SimulatedMember> latest = Optional.empty();
    long latestTerm = -1;
    for (Machine machine : machines.values()) {
      Optional<SimulatedMember> member = machine.member();
      if (member.isPresent()) {
        CoreStatus status = member.get().status();
        if (status.role() == Role.LEADER && status.term() > latestTerm) {
          latest = member;
          latestTerm = status.term();
        }
      }
    }
    return latest;
  }

  /** The highest term of any running member. */
  public long highestTerm() {
    long highest = 0;
    for (Machine machine : machines.values()) {
      highest =
          Math.max(highest, machine.member().map(member -> member.status().term()).orElse(0L));
    }
    return highest;
  }

  /** Routes all later messages between members through the interceptor. */
  public void intercept(Interceptor by) {
    interceptor = by;
  }

  /** Enables client leases. Must be called before any machine is created. */
  public void allowLeases() {
    leases = true;
  }

  @Override
  public boolean hasLeases() {
    return leases;
  }

  public Network network() {
    return network;
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  @Override
  public Probe probe() {
    return probe;
  }

  @Override
  public NodeOptions options() {
    return options;
  }

  @Override
  public void send(Message message) {
    String to = message.envelope().to().name();
    timeline.hash().add(message.envelope().term());
    String from = message.envelope().from().name();
    interceptor.sent(
        message, sent -> network.carry(from, to, dataBytes(sent), () -> machine(to).receive(sent)));
  }

  private static long dataBytes(Message message) {
    if (message instanceof Message.AppendRequest append) {
      return append.entries().stream().mapToLong(Entry::size).sum();
    }
    return message instanceof Message.SnapshotChunk chunk ? chunk.data().length : 0;
  }

  @Override
  public boolean hasSlowLink() {
    return network.hasLimitedLink();
  }

  @Override
  public void carry(String from, String to, Runnable arrival) {
    network.carry(from, to, arrival);
  }

  @Override
  public Optional<SimulatedProcess> process(MemberId member) {
    return machine(member.name()).process().filter(running -> running.id().equals(member));
  }

  @Override
  public boolean connects(MemberId from, MemberId to) {
    return !network.isCut(from.name(), to.name())
        && !network.isCut(to.name(), from.name())
        && process(to).isPresent();
  }

  /** Describes the state of every machine, one per line. */
  public String describe() {
    var text = new StringBuilder();
    machines.values().forEach(machine -> text.append(machine).append('\n'));
    return text.toString();
  }
}
