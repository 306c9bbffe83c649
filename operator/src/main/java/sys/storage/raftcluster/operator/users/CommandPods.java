package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.backup.ApiErrors;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.WantedPod;

/**
 * Publishes the pods that {@code kubectl raft} creates, in the ConfigMap {@code NAME-command-pods}.
 * They are admitted wherever backup pods are, and can be read while the operator is down.
 *
 * <p>The entry {@code plain} reaches the members, and {@code archive} also the archive that {@code
 * store-flags} names. Each has a twin with the suffix {@code -as-member}, for a LimitRange that
 * refuses small requests. The entry {@code restore} is the {@link RestoreManifest}. Thread-safe.
 */
final class CommandPods {

  private static final Logger LOG = LoggerFactory.getLogger(CommandPods.class);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** ConfigMaps are not watched, and an idle cluster must cost few requests. */
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(5);

  private record Checked(String version, long nanos) {}

  private final KubernetesClient client;

  /** By the cluster's UID. */
  private final Map<String, Checked> checked = new ConcurrentHashMap<>();

  CommandPods(KubernetesClient client) {
    this.client = client;
  }

  /** Returns a text that changes with everything that the pods depend on. */
  static String version(RaftCluster cluster) {
    return cluster.getMetadata().getGeneration()
        + " "
        + (cluster.getStatus() == null ? "" : cluster.getStatus().image());
  }

  void keep(RaftCluster cluster) {
    String uid = cluster.getMetadata().getUid();
    Checked last = checked.get(uid);
    if (last != null && last.version().equals(version(cluster)) && !isOld(last)) {
      return;
    }
    try {
      publish(cluster);
      checked.values().removeIf(CommandPods::isOld);
      checked.put(uid, new Checked(version(cluster), System.nanoTime()));
    } catch (KubernetesClientException e) {
      LOG.warn(
          "{}/{}: kubectl raft may lack its pod: {}",
          cluster.getMetadata().getNamespace(),
          cluster.getMetadata().getName(),
          ApiErrors.quote(e));
    }
  }

  private static boolean isOld(Checked check) {
    return System.nanoTime() - check.nanos() > CHECK_INTERVAL.toNanos();
  }

  private void publish(RaftCluster cluster) {
    String name = cluster.getMetadata().getName() + "-command-pods";
    Optional<ConfigMap> found =
        ByName.get(client.configMaps().inNamespace(cluster.getMetadata().getNamespace()), name);
    if (found.filter(it -> Ownership.isForeign(cluster, it)).isPresent()) {
      return;
    }
    ObjectMeta metadata = new DesiredObjects(cluster, Optional.empty()).secret(name).getMetadata();
    OwnedObjects.keep(
        client,
        new ConfigMapBuilder().withMetadata(metadata).withData(entries(cluster)).build(),
        found);
  }

  /** An entry that does not apply is empty, because a missing one would not count as a change. */
  static Map<String, String> entries(RaftCluster cluster) {
    var entries =
        new TreeMap<>(
            Map.of("archive", "", "archive-as-member", "", "store-flags", "", "restore", ""));
    add(entries, "plain", new BackupPods(cluster, DestinationSpec.NONE));
    BackupSpec backup = cluster.getSpec().backup();
    if (backup.destination().asked()) {
      entries.put("restore", RestoreManifest.of(cluster));
      var pods = new BackupPods(cluster, backup.destination());
      add(entries, "archive", pods);
      entries.put("store-flags", String.join("\n", pods.storeFlags()) + "\n");
    }
    return entries;
  }

  private static void add(Map<String, String> entries, String key, BackupPods pods) {
    WantedPod wanted = pods.forCommands();
    entries.put(key, JSON.asJson(wanted.pod()));
    entries.put(key + "-as-member", JSON.asJson(wanted.sizedAsMember()));
  }
}
