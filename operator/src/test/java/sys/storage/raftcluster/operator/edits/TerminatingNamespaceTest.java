package sys.storage.raftcluster.operator.edits;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.operator.deletion.TerminatingNamespaceCleanup;
import sys.storage.raftcluster.operator.pass.loop.RaftClusterReconciler;

class TerminatingNamespaceTest {

  private static final String FINALIZER = RaftClusterReconciler.FINALIZER;

  @Test
  void aClusterThatCannotBeReleasedDoesNotHoldBackTheOthers() {
    var store = new BackupStore();
    for (String name : List.of("first", "second")) {
      store.create(
          BackupStore.CLUSTERS,
          BackupStore.yaml(
              "{metadata: {name: %s, finalizers: [%s]}, spec: {replicas: 1, image: node}}"
                  .formatted(name, FINALIZER)));
    }
    InProcessHttp.Gate gate =
        (method, path, _) ->
            switch (method) {
              case "POST" ->
                  Optional.of("namespace default takes no content because it is being terminated");
              case "PATCH" -> Optional.of("it is gone").filter(_ -> path.contains("/first"));
              default -> Optional.empty();
            };
    try (KubernetesClient client = InProcessHttp.client(store.api, new ApiCallFaults(), gate)) {
      new TerminatingNamespaceCleanup(client, Set.of(), FINALIZER).release();
    }
    assertThat(store.all(BackupStore.CLUSTERS))
        .extracting(it -> it.at("/metadata/finalizers").size())
        .containsExactly(1, 0);
  }
}
