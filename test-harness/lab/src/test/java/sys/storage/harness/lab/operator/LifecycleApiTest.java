package sys.storage.harness.lab.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.lab.operator.OperatedCluster.NAME;
import static sys.storage.harness.lab.operator.OperatedCluster.await;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.RaftOperator;

/**
 * Deletes and restores a cluster that keeps its disks again and again, with and without an
 * operator, paused or not, in each way of cascading, and by the deletion of its definition: against
 * the garbage collector of the embedded server, and that of a real one.
 */
@Tag("long")
final class LifecycleApiTest {

  /** Begins with a deletion in the foreground while paused, and then that of the definition. */
  private static final long SEED = Long.getLong("lifecycle.seed", 8);

  private static final int STEPS = Integer.getInteger("lifecycle.steps", 2);
  private static final List<DeletionPropagation> WAYS =
      List.of(
          DeletionPropagation.BACKGROUND,
          DeletionPropagation.FOREGROUND,
          DeletionPropagation.ORPHAN);
  private static final String DEFINITION = "raftclusters.storage.sys";

  static Stream<ApiServer> servers() {
    return ApiServer.all();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void theDisksAreAlwaysThere(ApiServer server) {
    var random = new SplittableRandom(SEED);
    var story = new ArrayList<String>();
    String namespace = server.newNamespace("life");
    Optional<RaftOperator> operator = Optional.empty();
    try {
      for (int step = 0; step < STEPS; step++) {
        operator = Optional.of(operator.orElseGet(() -> operate(server, namespace)));
        var resource = OperatedCluster.manifest(namespace, OperatorApiTest.SPEC);
        server.client().resource(resource).create();
        await("the claims are marked").until(() -> marked(server, namespace) == 3);
        Map<String, String> disks = disks(server, namespace);

        if (random.nextInt(3) == 0) {
          story.add("the operator is removed");
          operator.get().close();
          operator = Optional.empty();
        }
        boolean definition = random.nextInt(4) == 0;
        if (definition) {
          story.add("the definition is deleted");
          releaseOthers(server, namespace);
          server
              .client()
              .apiextensions()
              .v1()
              .customResourceDefinitions()
              .withName(DEFINITION)
              .delete();
        } else {
          delete(server, namespace, random, story);
        }
        operator = Optional.of(operator.orElseGet(() -> operate(server, namespace)));
        if (definition) {
          await("the definition is gone").until(() -> !server.isEstablished());
          operator.get().close();
          operator = Optional.empty();
          await("the definition is there again").until(server::install);
        } else {
          await("the cluster is gone").until(() -> cluster(server, namespace).isEmpty());
        }
        // What outlives the cluster goes last, so that a claim has had its chance to go.
        clear(server, namespace);
        assertThat(disks(server, namespace)).as("%s", story).isEqualTo(disks);
        server.client().persistentVolumeClaims().inNamespace(namespace).delete();
        await("the next cluster begins anew").until(() -> disks(server, namespace).isEmpty());
      }
    } finally {
      operator.ifPresent(RaftOperator::close);
    }
  }

  private static RaftOperator operate(ApiServer server, String namespace) {
    return OperatedCluster.operate(server.client(), namespace);
  }

  /** The wish to keep the disks comes at the last moment. */
  private static void delete(
      ApiServer server, String namespace, SplittableRandom random, List<String> story) {
    boolean paused = random.nextBoolean();
    var policy = WAYS.get(random.nextInt(WAYS.size()));
    story.add("deleted, %s%s".formatted(policy, paused ? ", while paused" : ""));
    var cluster =
        server.client().resources(RaftCluster.class).inNamespace(namespace).withName(NAME);
    cluster.patch(
        PatchContext.of(PatchType.JSON_MERGE),
        "{\"spec\":{\"retainStorage\":true,\"paused\":%s}}".formatted(paused));
    cluster.withPropagationPolicy(policy).delete();
  }

  /** Clusters that other tests have left have no operator: the definition would wait for them. */
  private static void releaseOthers(ApiServer server, String namespace) {
    var clusters = server.client().resources(RaftCluster.class);
    for (RaftCluster left : clusters.inAnyNamespace().list().getItems()) {
      if (!left.getMetadata().getNamespace().equals(namespace)) {
        clusters
            .inNamespace(left.getMetadata().getNamespace())
            .withName(left.getMetadata().getName())
            .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
      }
    }
  }

  private static void clear(ApiServer server, String namespace) {
    var sets = server.client().apps().statefulSets().inNamespace(namespace);
    var pods = server.client().pods().inNamespace(namespace);
    sets.delete();
    await("no pod is left")
        .until(() -> sets.list().getItems().isEmpty() && pods.list().getItems().isEmpty());
  }

  private static Optional<RaftCluster> cluster(ApiServer server, String namespace) {
    return Optional.ofNullable(
        server.client().resources(RaftCluster.class).inNamespace(namespace).withName(NAME).get());
  }

  private static long marked(ApiServer server, String namespace) {
    String uid = cluster(server, namespace).orElseThrow().getMetadata().getUid();
    return server
        .client()
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .list()
        .getItems()
        .stream()
        .filter(claim -> claim.getMetadata().getAnnotations().containsValue(uid))
        .count();
  }

  /** The UID of each claim that nobody has deleted. */
  private static Map<String, String> disks(ApiServer server, String namespace) {
    return server
        .client()
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .list()
        .getItems()
        .stream()
        .filter(claim -> !claim.isMarkedForDeletion())
        .collect(
            Collectors.toMap(
                claim -> claim.getMetadata().getName(), claim -> claim.getMetadata().getUid()));
  }
}
