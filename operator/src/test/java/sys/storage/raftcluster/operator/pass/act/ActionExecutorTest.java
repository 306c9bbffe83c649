package sys.storage.raftcluster.operator.pass.act;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.ObservedPrimary;
import sys.storage.raftcluster.operator.pass.observe.ObservedRollout;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;

/** What a refusal of the API server comes to. */
class ActionExecutorTest {

  private static final ObservedWorkload NOTHING =
      new ObservedWorkload(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Map.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          Collections.emptySortedSet(),
          AdminSecrets.NONE,
          ObservedTls.PLAIN,
          ObservedPrimary.NONE,
          ObservedRollout.COMPLETE,
          Optional.empty());

  /** Every write is answered so. */
  private static Outcome outcome(Action action, Status answer) {
    var writes =
        (KubernetesWrites)
            Proxy.newProxyInstance(
                ActionExecutorTest.class.getClassLoader(),
                new Class<?>[] {KubernetesWrites.class},
                (_, _, _) -> {
                  throw new KubernetesClientException(
                      answer.getMessage(), answer.getCode(), answer);
                });
    var executor =
        new ActionExecutor(
            writes,
            _ -> {
              throw new AssertionError("no node is asked");
            },
            () -> 1);
    return executor.execute(new RaftCluster(), NOTHING, action);
  }

  @Test
  void aClassThatRefusesToGrowIsSaidInTheWordsOfTheApiServer() {
    Status forbidden =
        new StatusBuilder()
            .withCode(403)
            .withMessage("only dynamically provisioned pvc can be resized")
            .build();
    assertThat(outcome(new Action.GrowClaim("data-demo-0", "1", 1), forbidden))
        .isEqualTo(
            new Outcome.Failed(
                HealthReason.STORAGE_GROWTH_REFUSED,
                "only dynamically provisioned pvc can be resized"));
  }

  @Test
  void aNamespaceThatIsBeingDeletedIsNoFailure() {
    Status dying =
        new StatusBuilder()
            .withCode(403)
            .withMessage("unable to create new content in namespace x")
            .withNewDetails()
            .addNewCause("", "namespace x is being terminated", "NamespaceTerminating")
            .endDetails()
            .build();
    assertThat(outcome(new Action.Scale(3, 5), dying))
        .isEqualTo(new Outcome.TryAgain("the namespace is being deleted"));
  }

  /** Nodes refuse an operator whose epoch is older; it may go above the one that they know. */
  @Test
  void theOperatorGoesAboveTheEpochThatANodeNames() {
    assertThat(raisedAbove(stale("another operator acts", Optional.of(9L)))).isEqualTo(9);
  }

  private static Problem stale(String detail, Optional<Long> epoch) {
    return new Problem(
        Problem.STALE_OPERATOR,
        "Forbidden",
        403,
        detail,
        Optional.empty(),
        Optional.empty(),
        epoch);
  }

  private static long raisedAbove(Problem answer) {
    var above = new AtomicLong();
    var epoch =
        new OperatorEpoch() {
          @Override
          public long getAsLong() {
            return 1;
          }

          @Override
          public boolean raiseAbove(long known) {
            above.set(known);
            return true;
          }
        };
    var node =
        (AdminApi)
            Proxy.newProxyInstance(
                ActionExecutorTest.class.getClassLoader(),
                new Class<?>[] {AdminApi.class},
                (_, _, _) -> new Answer.Refused<>(answer));
    var leader = new Action.Addressee("demo-0", "127.0.0.1", new UUID(0, 1), 1);
    Outcome outcome =
        new ActionExecutor(noWrites(), _ -> node, epoch)
            .execute(new RaftCluster(), NOTHING, new Action.CommitNew(leader));
    assertThat(outcome).isInstanceOf(Outcome.TryAgain.class);
    return above.get();
  }

  private static KubernetesWrites noWrites() {
    return (KubernetesWrites)
        Proxy.newProxyInstance(
            ActionExecutorTest.class.getClassLoader(),
            new Class<?>[] {KubernetesWrites.class},
            (_, _, _) -> {
              throw new AssertionError("nothing is written");
            });
  }
}
