package sys.storage.harness.simulation.world.operator;

import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.coverage.RareWatch;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.SimulatedProcess;
import sys.storage.raft.disk.CorruptionException;

/** Simulated kubelets, which start and restart the process of each pod unless it is kept down. */
public final class Kubelets {

  private static final long INTERVAL_NANOS = 100_000_000;
  private static final long SLOWEST_POD_NANOS = 1_000_000_000;
  private static final long SLOWEST_HUMAN_NANOS = 1_000_000_000;

  private final SimulatedKubernetes kubernetes;
  private final SimulatedCluster machines;
  private final RareWatch rare;
  private final Draws draws;
  private final SortedMap<String, Long> downUntilNanos = new TreeMap<>();

  Kubelets(SimulatedKubernetes kubernetes, SimulatedCluster machines, RareWatch rare, Draws draws) {
    this.kubernetes = kubernetes;
    this.machines = machines;
    this.rare = rare;
    this.draws = draws;
  }

  /** Starts the processes that are due, and schedules the next periodic check. */
  void look() {
    for (String pod : kubernetes.podNames()) {
      if (machines.timeline().nowNanos() >= downUntilNanos.getOrDefault(pod, 0L)) {
        run(pod);
      }
    }
    kubernetes.looked();
    machines.timeline().after(INTERVAL_NANOS, this::look);
  }

  private void run(String pod) {
    Machine machine = machines.machine(pod);
    if (machine.isUp()) {
      return;
    }
    Optional<IOException> failure = machine.start();
    if (failure.isPresent()) {
      refusedToStart(machine, failure.get());
      return;
    }
    if (machine.storage().endedTorn()) {
      rare.saw(Rare.TORN_WRITE_FOUND);
    }
    if (machine.storage().isDamaged()) {
      rare.saw(Rare.DAMAGE_HARMLESS); // Harmful damage would have failed the start.
      machine.storage().foundSound();
    }
    machine.process().map(SimulatedProcess::id).ifPresent(kubernetes::started);
  }

  private void refusedToStart(Machine machine, IOException why) {
    boolean corrupt = why instanceof CorruptionException;
    if (machine.storage().isDamaged() && (corrupt || !machine.storage().refusesWrites())) {
      rare.saw(Rare.DAMAGE_FOUND);
      replaceLater(machine);
    } else if (corrupt) {
      throw new Violation(
          "RecoveryKeepsDurable",
          "%s cannot start: %s".formatted(machine.name(), why.getMessage()));
    }
  }

  /** Simulates an administrator who follows the startup error and deletes the claim and the pod. */
  private void replaceLater(Machine machine) {
    long reaction = draws.between(1, SLOWEST_HUMAN_NANOS);
    keepDown(machine.name(), 2 * SLOWEST_HUMAN_NANOS);
    machine.kill();
    machines
        .timeline()
        .after(
            reaction,
            () -> {
              if (machine.storage().isDamaged()) {
                downUntilNanos.remove(machine.name());
                kubernetes.loseClaim(machine.name());
              }
            });
  }

  /** Prevents the pod's process from being restarted for the given time. */
  public void keepDown(String pod, long nanos) {
    downUntilNanos.put(pod, machines.timeline().nowNanos() + nanos);
  }

  /** May delay a new pod's start, to simulate scheduling, volume attachment and the image pull. */
  void created(String pod) {
    if (draws.chance(0.5)) {
      long startsNanos = machines.timeline().nowNanos() + draws.between(1, SLOWEST_POD_NANOS);
      downUntilNanos.merge(pod, startsNanos, Math::max);
    }
  }

  /** Allows all pods that were kept down to start. */
  public void recoverAll() {
    downUntilNanos.clear();
  }
}
