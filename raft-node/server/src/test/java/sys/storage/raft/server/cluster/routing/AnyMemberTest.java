package sys.storage.raft.server.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.cluster.routing.RequestScript.Receiver;
import sys.storage.raft.server.cluster.routing.RequestScript.Request;
import sys.storage.raft.server.cluster.routing.RequestScript.Step;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.testing.ProxiedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** Every route and RPC has the same result, and stores the same bytes, as at a leader. */
class AnyMemberTest {

  private static List<Step> atLeader = List.of();

  @BeforeAll
  static void askALeader(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory)) {
      atLeader = new RequestScript(cluster, (_, request) -> request.sendTo(cluster.leader)).run();
    }
  }

  @Test
  void theScriptSendsEveryRouteAndRpc() {
    assertThat(atLeader)
        .extracting(Step::name)
        .containsAll(Stream.of(HttpRoute.values()).map(HttpRoute::name).toList())
        .containsAll(Rpc.methods().map(it -> it.getName()).toList());
  }

  @Test
  void aFollowerAnswersAsALeader(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory)) {
      assertAsAtLeader(cluster, (_, request) -> request.sendTo(cluster.follower));
    }
  }

  @Test
  @Tag("long")
  void aReadReplicaAnswersAsALeader(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory)) {
      TestNode replica = cluster.addReadReplica();
      assertAsAtLeader(cluster, (_, request) -> request.sendTo(replica));
    }
  }

  @Test
  @Tag("long")
  void aFollowerWithoutALinkAnswersAsALeader(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory)) {
      assertAsAtLeader(cluster, new WithoutLink(cluster));
    }
  }

  @Test
  @Tag("long")
  void aRemovedMemberAnswersRequestsForKeysAsALeader(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory)) {
      var removed = new AtomicReference<>(cluster.addRemovedMember());
      assertAsAtLeader(
          cluster,
          (name, request) -> {
            String result =
                request.sendTo(
                    name.contains("KEY") || name.equals("GET_ALL_DATA")
                        ? Objects.requireNonNull(removed.get())
                        : cluster.leader);
            if (name.equals("AuthEnable") && result.startsWith("OK")) {
              removed.set(cluster.addRemovedMember()); // The first one does not know the users.
            }
            return result;
          });
    }
  }

  private static void assertAsAtLeader(ProxiedCluster cluster, Receiver receiver) throws Exception {
    List<Step> steps = new RequestScript(cluster, receiver).run();
    // Later differences are mostly consequences of the first ones.
    List<String> differences =
        IntStream.range(0, atLeader.size())
            .filter(i -> !steps.get(i).equals(atLeader.get(i)))
            .limit(5)
            .mapToObj(i -> difference(atLeader.get(i), steps.get(i)))
            .toList();
    assertThat(differences).isEmpty();
  }

  private static String difference(Step expected, Step actual) {
    Function<Step, String> part =
        expected.result().equals(actual.result())
            ? step -> "stored " + step.stored()
            : Step::result;
    return "%n%s%n  leader: %s%n  member: %s"
        .formatted(expected.request(), part.apply(expected), part.apply(actual));
  }

  /** Each request finds the link cut. The link returns only for a request that waits. */
  private static final class WithoutLink implements Receiver {

    /** The length of the fault. No result may depend on it. */
    private static final long OUTAGE_MILLIS = 15;

    private final ProxiedCluster cluster;
    private boolean linked = true;

    WithoutLink(ProxiedCluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public String receive(String name, Request request) throws Exception {
      if (linked) {
        cluster.cutLink(RequestScript.ROOT.authorization());
        linked = false;
      }
      var result = new FutureTask<>(() -> request.sendTo(cluster.follower));
      Thread.startVirtualThread(result);
      try {
        result.get(OUTAGE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException _) {
        heal();
      }
      if (name.startsWith("STANDBY") && result.get().startsWith("503")) {
        // These routes do not wait for a link, because a standby repeats its calls.
        heal();
        return await("an answer that is no refusal")
            .atMost(TestCluster.PATIENCE)
            .until(() -> request.sendTo(cluster.follower), it -> !it.startsWith("503"));
      }
      return result.get();
    }

    private void heal() {
      cluster.proxy.heal();
      linked = true;
    }
  }
}
