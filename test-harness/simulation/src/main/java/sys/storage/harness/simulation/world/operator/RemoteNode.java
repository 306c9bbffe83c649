package sys.storage.harness.simulation.world.operator;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.SimulatedProcess;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.admin.AdminErrorMapper;
import sys.storage.raft.engine.admin.AdminOperations;
import sys.storage.raft.engine.admin.AdminResultEnvelope;
import sys.storage.raft.engine.admin.problem.ProblemException;

/** A member's admin API over the network. Calls and answers may be late, lost or duplicated. */
final class RemoteNode implements AdminApi {

  private static final long TIMEOUT_NANOS = 500_000_000;

  private final SimulatedOperator operator;
  private final String node;
  private final SimulatedCluster cluster;
  private final Coroutine coroutine;

  RemoteNode(
      SimulatedOperator operator, String node, SimulatedCluster cluster, Coroutine coroutine) {
    this.operator = operator;
    this.node = node;
    this.cluster = cluster;
    this.coroutine = coroutine;
  }

  /**
   * @param name the name of the call in the admin API
   */
  private <T> Answer<T> call(String name, BiConsumer<SimulatedProcess, Consumer<Answer<T>>> call) {
    return coroutine.await(done -> {
      if (operator.endsIn(new LastCall(name, false))) {
        return;
      }
      send(call, answer -> receive(name, answer, done));
      cluster
          .timeline()
          .after(TIMEOUT_NANOS, () -> done.accept(new Answer.Unreachable<>("no answer")));
    });
  }

  private <T> void send(
      BiConsumer<SimulatedProcess, Consumer<Answer<T>>> call, Consumer<Answer<T>> answered) {
    cluster
        .network()
        .carry(
            operator.name(),
            node,
            () ->
                cluster
                    .machine(node)
                    .administer(
                        process -> call.accept(process, answer -> reply(answer, answered))));
  }

  private <T> void reply(Answer<T> answer, Consumer<Answer<T>> answered) {
    cluster.network().carry(node, operator.name(), () -> answered.accept(answer));
  }

  private <T> void receive(String name, Answer<T> answer, Consumer<Answer<T>> done) {
    if (!operator.endsIn(new LastCall(name, true))) {
      done.accept(answer);
    }
  }

  /** Calls the code behind the member's admin port, and reports refusals as that port does. */
  private <T extends AdminResult> Answer<T> ask(
      String name, Function<AdminOperations, CompletableFuture<AdminResultEnvelope<T>>> call) {
    return call(
        name,
        (process, answer) ->
            answer(
                () -> call.apply(process.administration()), answer, AdminResultEnvelope::result));
  }

  private static <F, T> void answer(
      Supplier<CompletableFuture<F>> call, Consumer<Answer<T>> answer, Function<F, T> result) {
    try {
      var _ =
          call.get()
              .whenComplete((found, failure) ->
                  answer.accept(
                      failure == null
                          ? new Answer.Ok<>(result.apply(found))
                          : new Answer.Refused<>(AdminErrorMapper.problem(failure).problem())));
    } catch (ProblemException refusal) {
      answer.accept(new Answer.Refused<>(refusal.problem()));
    }
  }

  @Override
  public Answer<NodeStatus> status(boolean linearizable) {
    return call(
        "status",
        (process, answer) ->
            answer(
                () -> process.administration().maintenance().status(linearizable),
                answer,
                Function.identity()));
  }

  @Override
  public Answer<AdminResult.Changed> bootstrap(AdminRequest.Bootstrap request) {
    return ask("bootstrap", node -> node.membership().bootstrap(request));
  }

  @Override
  public Answer<AdminResult.Changed> addLearner(AdminRequest.AddLearner request) {
    return ask("add-learner", node -> node.membership().addLearner(request));
  }

  @Override
  public Answer<AdminResult.Changed> removeLearner(AdminRequest.RemoveLearner request) {
    return ask("remove-learner", node -> node.membership().removeLearner(request));
  }

  @Override
  public Answer<AdminResult.CatchUpProgress> catchUp(AdminRequest.CatchUp request) {
    return ask("catch-up", node -> node.catchUp().run(request));
  }

  @Override
  public Answer<AdminResult.Changed> enterJoint(AdminRequest.EnterJoint request) {
    return ask("enter-joint", node -> node.membership().enterJoint(request));
  }

  @Override
  public Answer<AdminResult.Changed> commitNew(AdminRequest.CommitNew request) {
    return ask("commit-new", node -> node.membership().commitNew(request));
  }

  @Override
  public Answer<AdminResult.LeaveProgress> leaveJoint(AdminRequest.LeaveJoint request) {
    return ask("leave-joint", node -> node.leaveJoint().run(request));
  }

  @Override
  public Answer<AdminResult.Transferred> transferLeader(AdminRequest.TransferLeader request) {
    return ask("transfer-leader", node -> node.maintenance().transferLeader(request));
  }

  @Override
  public Answer<AdminResult.SnapshotTaken> snapshot(AdminRequest.Snapshot request) {
    return ask("snapshot", node -> node.maintenance().snapshot(request));
  }

  @Override
  public Answer<AdminResult.NewCluster> forceNewCluster(AdminRequest.ForceNewCluster request) {
    throw new IllegalStateException("nobody orders a recovery in the simulation: " + request);
  }

  @Override
  public Answer<AdminResult.Changed> fence(AdminRequest.Fence request) {
    throw new IllegalStateException(
        "the simulation has no recovery that leaves members: " + request);
  }

  @Override
  public Answer<AdminResult.Changed> unsafePeers(AdminRequest.UnsafePeers request) {
    return ask("unsafe/peers", node -> node.membership().impose(request));
  }

  @Override
  public Answer<AdminResult.Changed> unsafeConfiguration(AdminRequest.UnsafeConfiguration request) {
    return ask("unsafe/configuration", node -> node.membership().skipJoint(request));
  }
}
