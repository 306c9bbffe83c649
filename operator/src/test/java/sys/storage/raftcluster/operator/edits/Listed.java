package sys.storage.raftcluster.operator.edits;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.backup.ScheduledBackups;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.workload.BackupPods;

/** A cache that is never behind, because each read lists the objects. */
public record Listed<T extends HasMetadata>(
    Supplier<Stream<T>> objects, Function<T, String> clusterOf) implements Cached<T> {

  /** The RaftClusters, RaftBackups and backup pods that a client sees. */
  public static ScheduledBackups.Caches caches(KubernetesClient client) {
    return new ScheduledBackups.Caches(
        clusters(client),
        new Listed<>(
            () -> client.resources(RaftBackup.class).list().getItems().stream(),
            it -> it.getSpec().cluster()),
        new Listed<>(
            () -> client.pods().withLabel(BackupPods.LABEL).list().getItems().stream(),
            ScheduledBackups::clusterOf));
  }

  public static Cached<RaftCluster> clusters(KubernetesClient client) {
    return new Listed<>(
        () -> client.resources(RaftCluster.class).list().getItems().stream(),
        it -> it.getMetadata().getName());
  }

  @Override
  public Optional<T> get(String namespace, String name) {
    return in(namespace).filter(it -> it.getMetadata().getName().equals(name)).findAny();
  }

  @Override
  public Stream<T> ofCluster(String namespace, String cluster) {
    return in(namespace).filter(it -> clusterOf.apply(it).equals(cluster));
  }

  private Stream<T> in(String namespace) {
    return all().filter(it -> it.getMetadata().getNamespace().equals(namespace));
  }

  @Override
  public Stream<T> all() {
    return objects.get();
  }

  @Override
  public int size() {
    return (int) all().count();
  }
}
