package sys.storage.harness.simulation.world.operator;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.act.ActionExecutor;
import sys.storage.raftcluster.operator.pass.loop.Reconciliation;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.NodeObserver;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.report.PassResult;

/**
 * One operator process, which runs the real passes: observe, plan, act and report. Each call takes
 * time and may fail, and the process may be killed during any call.
 */
public final class SimulatedOperator {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final long AFTER_FAILURE_NANOS = 100_000_000;

  /** No event wakes this operator, so it cannot rest as long as the real one. */
  private static final long LONGEST_REST_NANOS = 2_000_000_000;

  private final String name;
  private final SimulatedCluster cluster;
  private final SimulatedKubernetes kubernetes;
  private final Draws draws;
  private final long epoch;
  private Optional<Coroutine> pass = Optional.empty();
  private Optional<Action> lastAction = Optional.empty();
  private Optional<LastCall> lastCall = Optional.empty();
  private boolean dead;
  private long passes;

  /**
   * @param epoch the fencing number, which is higher than that of every earlier operator
   */
  public SimulatedOperator(
      String name,
      SimulatedCluster cluster,
      SimulatedKubernetes kubernetes,
      Draws draws,
      long epoch) {
    this.name = name;
    this.cluster = cluster;
    this.kubernetes = kubernetes;
    this.draws = draws;
    this.epoch = epoch;
  }

  public void start() {
    next(0);
  }

  /** Kills the process, even in the middle of a call. */
  public void kill() {
    dead = true;
    pass.ifPresent(Coroutine::kill);
  }

  /** Whether the operator is waiting for the answer to a call. */
  public boolean isInCall() {
    return pass.filter(running -> !running.isFinished()).isPresent();
  }

  public String name() {
    return name;
  }

  /** Arranges for the process to be killed when it makes this call. */
  public void killIn(LastCall call) {
    lastCall = Optional.of(call);
  }

  /** Whether the process is to be killed in this call. If so, schedules the kill. */
  boolean endsIn(LastCall call) {
    boolean ends = lastCall.filter(call::equals).isPresent();
    if (ends) {
      cluster.timeline().after(0, this::kill);
    }
    return ends;
  }

  public boolean isDead() {
    return dead;
  }

  public long epoch() {
    return epoch;
  }

  /** The action chosen by the last completed pass. */
  public Optional<Action> lastAction() {
    return lastAction;
  }

  public long passes() {
    return passes;
  }

  private void next(long delayNanos) {
    cluster
        .timeline()
        .after(
            delayNanos,
            () -> {
              if (!dead) {
                passes++;
                pass = Optional.of(Coroutine.start(this::pass));
              }
            });
  }

  private void pass(Coroutine coroutine) {
    var cached = kubernetes.cached();
    var writes = new RemoteWrites(name, cluster, kubernetes, coroutine);
    var reconciliation =
        new Reconciliation(
            new NodeObserver(
                address -> new RemoteNode(this, address, cluster, coroutine), Runnable::run),
            new ActionExecutor(
                writes, address -> new RemoteNode(this, address, cluster, coroutine), () -> epoch),
            writes,
            Clock.fixed(START.plusNanos(cluster.timeline().nowNanos()), ZoneOffset.UTC),
            () -> new UUID(draws.nextLong(), draws.nextLong()));
    long delayNanos = AFTER_FAILURE_NANOS;
    try {
      RaftCluster resource = writes.read();
      var seen =
          new KubernetesObjects(
              cached.workload(),
              writes.pods(),
              cached.claims(),
              cached.readReplicas(),
              ObservedTopology.UNKNOWN,
              ObservedStorage.UNKNOWN);
      PassResult passed = reconciliation.pass(resource, seen);
      lastAction = Optional.of(passed.action());
      delayNanos = Math.min(passed.comeBackAfter().toNanos(), LONGEST_REST_NANOS);
    } catch (KubernetesClientException failure) {
      // The framework tries again later.
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    }
    next(delayNanos);
  }
}
