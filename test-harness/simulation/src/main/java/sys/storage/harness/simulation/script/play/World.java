package sys.storage.harness.simulation.script.play;

import static sys.storage.harness.simulation.script.Option.CLIENT_FORWARDED;
import static sys.storage.harness.simulation.script.Option.CLIENT_LEASE_READS;
import static sys.storage.harness.simulation.script.Option.CLIENT_PADDING_BYTES;
import static sys.storage.harness.simulation.script.Option.CLIENT_PAUSE;
import static sys.storage.harness.simulation.script.Option.CLIENT_READS;
import static sys.storage.harness.simulation.script.Option.CLIENT_TIMEOUT;
import static sys.storage.harness.simulation.script.Option.CLIENT_WANDERS;
import static sys.storage.harness.simulation.script.Option.CLOCK_DRIFT;
import static sys.storage.harness.simulation.script.Option.ELECTION_TIMEOUT;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import sys.storage.harness.simulation.coverage.RareWatch;
import sys.storage.harness.simulation.fault.Operators;
import sys.storage.harness.simulation.invariant.Findings;
import sys.storage.harness.simulation.invariant.Invariant;
import sys.storage.harness.simulation.invariant.Invariants;
import sys.storage.harness.simulation.invariant.LeasesEndInTime;
import sys.storage.harness.simulation.invariant.MembersInUse;
import sys.storage.harness.simulation.invariant.ReadYourWrites;
import sys.storage.harness.simulation.invariant.RenewedLeasesLive;
import sys.storage.harness.simulation.invariant.WritesAreSentOnce;
import sys.storage.harness.simulation.script.MemberName;
import sys.storage.harness.simulation.script.Option;
import sys.storage.harness.simulation.script.Population;
import sys.storage.harness.simulation.script.Setting;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.client.Acknowledgements;
import sys.storage.harness.simulation.world.client.BackgroundClient;
import sys.storage.harness.simulation.world.client.ClientOptions;
import sys.storage.harness.simulation.world.client.LeaseHolder;
import sys.storage.harness.simulation.world.client.SimulatedClient;
import sys.storage.harness.simulation.world.client.ToldHistory;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.network.Network;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.NodeOptions;
import sys.storage.harness.simulation.world.node.Probes;
import sys.storage.harness.simulation.world.node.SimulatedProcess;
import sys.storage.harness.simulation.world.operator.SimulatedKubernetes;
import sys.storage.harness.simulation.world.timeline.Timeline;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/** The simulated world of a scenario, monitored by all invariants. */
public final class World {

  /** Fencing number of the cluster's first configuration. */
  static final long FIRST_EPOCH = 1;

  static final UUID CLUSTER_ID = new UUID(0, 1);
  private static final long FASTEST_DISK_NANOS = 50_000;

  /** The fraction of runs with client leases. It is small because leases take seconds to expire. */
  private static final double LEASES_SHARE = 0.25;

  private static final int MOST_LEASE_HOLDERS = 6;

  /** An hour, which is longer than any scenario, so members campaign only when a step says so. */
  static final long BY_HAND_NANOS = 3_600L * 1_000_000_000;

  /** No order of the operations explains what clients were told. */
  public static final String LINEARIZABILITY = "Linearizability";

  /** Two members have executed the same index and hold different states. */
  public static final String EQUAL_STATES = "StateHashesAgree";

  /** The additional parts of a cluster that the operator manages. */
  public record Operated(SimulatedKubernetes kubernetes, Operators operators) {}

  private final Setting setting;
  private final Timeline timeline;
  private final Audience audience;
  private final Account account;
  private final Members members = new Members();
  private final Observer observer;
  private final RareWatch rare = new RareWatch();
  private final Findings findings;
  private final Optional<ToldHistory> told;
  private final Invariants invariants;
  private final SimulatedCluster cluster;
  private final MessageRules messages;
  private final Acknowledgements acknowledgements;
  private final Choices choices;
  private final Optional<Operated> operated;
  private final Optional<LeasesEndInTime> leases;
  private final List<BackgroundClient> clients = new ArrayList<>();
  private long writesAtCalm;

  World(Setting setting, Timeline timeline, Audience audience, Consumer<String> reader) {
    this.setting = setting;
    this.timeline = timeline;
    this.audience = audience;
    this.account = new Account(timeline, reader);
    this.observer = new Observer(account, members);
    this.choices = Choices.of(setting.seed());
    NodeOptions options = Options.node(setting);
    boolean safe = setting.safetyMode() == SafetyMode.SAFE;
    this.findings = safe ? Findings.fatal() : Findings.noted();
    this.told = safe ? Optional.empty() : Optional.of(new ToldHistory());
    this.leases =
        safe
                && setting.population() instanceof Population.Grown
                && choices.of("leases").chance(LEASES_SHARE)
            ? Optional.of(new LeasesEndInTime(timeline::nowNanos, setting.value(CLOCK_DRIFT)))
            : Optional.empty();
    Optional<RenewedLeasesLive> renewals =
        leases.map(it -> new RenewedLeasesLive(timeline::nowNanos, it));
    var ownWrites = new ReadYourWrites();
    var sentOnce = new WritesAreSentOnce();
    var ofClients = new ArrayList<Invariant>(List.of(ownWrites, sentOnce));
    leases.ifPresent(ofClients::add);
    renewals.ifPresent(ofClients::add);
    this.invariants = new Invariants(options.core(), findings, ofClients);
    this.acknowledgements = new Acknowledgements(invariants.history(), findings, told);
    var network = new Network(timeline, choices);
    network.set(Options.network(setting));
    this.cluster =
        new SimulatedCluster(
            timeline,
            choices,
            network,
            options,
            new Probes(new Probes(observer, audience.members()), new Probes(rare, invariants)),
            setting.value(CLOCK_DRIFT));
    leases.ifPresent(_ -> cluster.allowLeases());
    this.messages = new MessageRules(choices.of("garbling"));
    cluster.intercept(messages);
    this.operated =
        switch (setting.population()) {
          case Population.Formed formed -> {
            form(formed);
            yield Optional.empty();
          }
          case Population.Grown(int replicas) -> Optional.of(grow(replicas));
        };
    for (int number = 1; number <= setting.clients(); number++) {
      String name = "client-" + number;
      clients.add(
          new SimulatedClient(
              name,
              cluster,
              clientOptions(),
              acknowledgements,
              ownWrites,
              sentOnce,
              audience.clients(),
              choices.of(name)));
    }
    leases.ifPresent(it -> addLeaseHolders(it, renewals.orElseThrow()));
  }

  /** Adds lease holders to the background clients, at most as many as there are other clients. */
  private void addLeaseHolders(LeasesEndInTime watched, RenewedLeasesLive renewals) {
    Draws draws = choices.of("lease holders");
    long holders = Math.min(setting.clients(), draws.between(2, MOST_LEASE_HOLDERS));
    for (int number = 1; number <= holders; number++) {
      clients.add(
          new LeaseHolder(
              number,
              cluster,
              setting.whole(ELECTION_TIMEOUT),
              watched,
              renewals,
              rare,
              audience.clients(),
              choices.of("lease holder " + number)));
    }
  }

  private ClientOptions clientOptions() {
    return new ClientOptions(
        setting.whole(CLIENT_PAUSE),
        setting.whole(CLIENT_TIMEOUT),
        setting.value(CLIENT_READS),
        setting.value(CLIENT_LEASE_READS),
        (int) setting.whole(CLIENT_PADDING_BYTES),
        setting.value(CLIENT_WANDERS),
        setting.value(CLIENT_FORWARDED));
  }

  private void form(Population.Formed formed) {
    List<MemberId> voters = formed.voters().stream().map(this::blank).toList();
    List<MemberId> learners = formed.learners().stream().map(this::blank).toList();
    formed.blank().forEach(this::blank);
    var configuration =
        new Configuration(
            new TreeSet<>(voters), new TreeSet<>(), new TreeSet<>(learners), new TreeSet<>());
    configuration.members().stream()
        .flatMap(member -> cluster.machine(member.name()).process().stream())
        .forEach(process -> process.join(CLUSTER_ID, configuration, FIRST_EPOCH));
  }

  private MemberId blank(String name) {
    Machine machine = cluster.machine(name);
    machine.storage().slow(FASTEST_DISK_NANOS);
    if (setting.elections() == Setting.Elections.BY_HAND) {
      machine.electionTimeouts().decide(BY_HAND_NANOS);
    }
    machine
        .start()
        .ifPresent(failure -> {
          throw new IllegalStateException(name + " cannot start", failure);
        });
    MemberId member = machine.process().map(SimulatedProcess::id).orElseThrow();
    members.saw(member);
    return member;
  }

  private Operated grow(int replicas) {
    var kubernetes =
        new SimulatedKubernetes(
            cluster,
            new MembersInUse(invariants.history(), setting.safetyMode()),
            rare,
            choices.of("kubernetes"),
            replicas);
    var operators = new Operators(cluster, kubernetes, rare, choices);
    operators.start();
    return new Operated(kubernetes, operators);
  }

  Setting setting() {
    return setting;
  }

  Timeline timeline() {
    return timeline;
  }

  Account account() {
    return account;
  }

  public SimulatedCluster cluster() {
    return cluster;
  }

  Audience audience() {
    return audience;
  }

  Members members() {
    return members;
  }

  Observer observer() {
    return observer;
  }

  MessageRules messages() {
    return messages;
  }

  Choices choices() {
    return choices;
  }

  public Acknowledgements acknowledgements() {
    return acknowledgements;
  }

  /** How often rare situations occurred. */
  public RareWatch rare() {
    return rare;
  }

  /**
   * The guarantees that were violated in an unsafe mode. The guarantees to users are {@link
   * #LINEARIZABILITY} and {@link #EQUAL_STATES}. The protocol's own guarantees appear under the
   * names of their invariants.
   */
  public SortedSet<String> violated() {
    var violated = new TreeSet<String>(findings.violated().keySet());
    if (told.filter(ToldHistory::isViolated).isPresent()) {
      violated.add(LINEARIZABILITY);
    }
    return violated;
  }

  public Invariants invariants() {
    return invariants;
  }

  /** A member's name in a scenario; empty if the member was never seen running. */
  public Optional<MemberName> nameOf(MemberId member) {
    members.look(cluster);
    return members.knows(member) ? Optional.of(members.name(member)) : Optional.empty();
  }

  /** Whether some clients of this run hold leases. */
  public boolean hasLeases() {
    return leases.isPresent();
  }

  /** Records that all faults have ended. */
  void noteCalm() {
    writesAtCalm = acknowledgements.written();
    leases.ifPresent(LeasesEndInTime::calm);
  }

  long writesSinceCalm() {
    return acknowledgements.written() - writesAtCalm;
  }

  List<BackgroundClient> clients() {
    return clients;
  }

  /** Empty where the scenario has no operator. */
  public Optional<Operated> operated() {
    return operated;
  }

  /**
   * A machine of the scenario.
   *
   * @throws IllegalArgumentException when there is none with the name
   */
  Machine machine(String name) {
    boolean known = cluster.machines().stream().anyMatch(machine -> machine.name().equals(name));
    if (!known && operated.isEmpty()) {
      throw new IllegalArgumentException("no machine is named " + name);
    }
    return cluster.machine(name);
  }

  /** Advances simulated time and runs the events that become due. */
  void run(long nanos) {
    timeline.advanceTo(timeline.nowNanos() + nanos);
  }

  /** A value of the setting in nanoseconds. */
  long nanos(Option option) {
    return setting.whole(option);
  }

  /** Stops the operators, which have their own threads. */
  void end() {
    operated.ifPresent(it -> it.operators().killAll());
  }
}
