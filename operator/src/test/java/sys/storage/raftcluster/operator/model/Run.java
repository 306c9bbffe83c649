package sys.storage.raftcluster.operator.model;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raftcluster.operator.pass.act.ActionExecutor;
import sys.storage.raftcluster.operator.pass.loop.Reconciliation;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.NodeObserver;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.report.PassResult;

/** The operator's real passes against the model, with a clock that moves one second a pass. */
public final class Run {

  public final World world;
  public final CallFaultInjector callFaults = new CallFaultInjector();
  public final List<Action> actions = new ArrayList<>();

  /** Raised when another operator takes over. */
  public long epoch = 1;

  private int drawn;

  public Run(World world) {
    this.world = world;
  }

  /**
   * One pass of an operator that has just been started: it can not remember anything.
   *
   * @return what it did; empty when a call fault ended the pass
   */
  public Optional<Action> pass() {
    world.now = world.now.plus(Duration.ofSeconds(1));
    long ownEpoch = epoch;
    world.newestEpoch = epoch;
    AdminClients nodes =
        address -> callFaults.around(node(world.names.ordinal(address).orElseThrow()));
    var writes = callFaults.around(world.writes);
    var reconciliation =
        new Reconciliation(
            new NodeObserver(nodes, Runnable::run),
            new ActionExecutor(writes, nodes, () -> ownEpoch),
            writes,
            Clock.fixed(world.now, ZoneOffset.UTC),
            () -> new UUID(1, ++drawn));
    Optional<Action> action = Optional.empty();
    KubernetesObjects objects = world.informers.objects();
    var interrupted = world.rules.begin(ownEpoch, objects);
    try {
      PassResult result = reconciliation.pass(world.resource.read(), objects);
      world.rules.completed(result.outcome());
      if (!(result.action() instanceof Action.Annotate)) { // Such a pass writes no status.
        world.rules.reported();
      }
      action = Optional.of(result.action());
    } catch (CallFault.Killed | KubernetesClientException e) {
      // The next pass is another operator's, or the same one's next attempt.
      if (e instanceof CallFault.Killed) {
        world.met(Rare.KILLED);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    } finally {
      world.rules.resume(interrupted);
    }
    action.ifPresent(actions::add);
    world.settle();
    world.rules.afterStep();
    return action;
  }

  private AdminApi node(int ordinal) {
    if (!world.silent.contains(ordinal)) {
      return new ModelNode(world, ordinal);
    }
    world.met(Rare.SILENT_MEMBER);
    return (AdminApi)
        Proxy.newProxyInstance(
            AdminApi.class.getClassLoader(),
            new Class<?>[] {AdminApi.class},
            (_, _, _) -> new Answer.Unreachable<>("no answer in time"));
  }

  /**
   * Passes until nothing is left to do.
   *
   * @throws AssertionError when that takes more than the limit
   */
  public Run untilSettled(int limit) {
    for (int i = 0; i < limit; i++) {
      if (pass().filter(action -> action instanceof Action.Settled).isPresent()) {
        return this;
      }
    }
    throw new AssertionError(
        "not settled after %d passes; last: %s; %s"
            .formatted(
                limit, actions.subList(Math.max(0, actions.size() - 5), actions.size()), world));
  }
}
