package sys.storage.raftcluster.operator.process.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class WatchedTest {

  private final Watched<Pod> cache =
      new Watched<>(it -> it.getMetadata().getLabels().get("cluster"));

  private static void put(ItemStore<Pod> store, String namespace, String cluster, String version) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName("p")
            .withResourceVersion(version)
            .addToLabels("cluster", cluster)
            .addNewManagedField()
            .endManagedField()
            .endMetadata()
            .build();
    store.put(store.getKey(pod), pod);
  }

  @Test
  void twoInformersHoldOneObjectWithoutItsManagedFields() {
    ItemStore<Pod> mirror = cache.newMirror();
    put(mirror, "a", "demo", "1");
    put(cache.newStore(), "a", "demo", "1");

    Pod cached = cache.get("a", "p").orElseThrow();
    assertThat(mirror.get("a/p")).isSameAs(cached);
    assertThat(cached.getMetadata().getManagedFields()).isEmpty();
  }

  /** An informer deletes what its store has and its list lacks. */
  @Test
  void theInformerOfOneNamespaceDoesNotSeeTheObjectsOfAnother() {
    ItemStore<Pod> store = cache.newStore();
    put(store, "a", "demo", "1");
    put(cache.newStore(), "b", "demo", "2");

    assertThat(store.keySet()).containsExactly("a/p");
    assertThat(cache.size()).isEqualTo(2);
  }

  @Test
  void anObjectThatMovesLeavesItsClusterAndBothAreTold() {
    ItemStore<Pod> store = cache.newStore();
    put(store, "a", "old", "1");
    var told = new ArrayList<String>();
    cache.onChange(it -> told.add(it.getMetadata().getLabels().get("cluster")));

    put(store, "a", "new", "2");

    assertThat(cache.ofCluster("a", "old")).isEmpty();
    assertThat(cache.ofCluster("a", "new")).hasSize(1);
    assertThat(told).containsExactly("old", "new");
  }
}
