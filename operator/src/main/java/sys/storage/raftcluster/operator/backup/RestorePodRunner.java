package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.WantedPod;

/**
 * Runs a pod that sends a backup to the first member of a new cluster. The operator, the pod or the
 * member may stop at any point, and the next pass continues the restore. This is safe because the
 * progress is recorded only by the member, which accepts no backup once it has data.
 */
public final class RestorePodRunner {

  /** How long a member may take to restart with the data that it has received. */
  private static final Duration RESTARTS_WITHIN = Duration.ofMinutes(1);

  private final KubernetesClient client;
  private final PodLifecycle pods;
  private final InstantSource clock;

  public RestorePodRunner(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.pods = new PodLifecycle(client, clock);
    this.clock = clock;
  }

  /**
   * Creates or replaces the restore pod as needed. Idempotent.
   *
   * @param node the member to restore into, which belongs to no cluster yet. Its ID also identifies
   *     its disk, and a restore pod that was created for another disk is replaced.
   * @param clusterId the ID of the cluster that the member will create
   * @return the problem that blocks the restore, if one is known
   */
  public Optional<String> work(
      RaftCluster cluster, MemberId node, UUID clusterId, long operatorEpoch) {
    RestoreSource source;
    switch (RestoreSource.find(client, cluster)) {
      case LookupResult.Unreachable<RestoreSource>(String why) -> {
        return Optional.of(why);
      }
      case LookupResult.Value<RestoreSource>(RestoreSource found) -> source = found;
    }
    WantedPod wanted =
        new BackupPods(cluster, source.destination())
            .toRestore(source.name(), node, clusterId, operatorEpoch);
    return switch (pods.run(wanted, PodLimits.RESTORE)) {
      case PodOutcome.Working(var trouble, var _) -> trouble;
      case PodOutcome.Blocked(var _, String why) -> Optional.of(why);
      case PodOutcome.GivenUp it -> {
        pods.remove(cluster, wanted.name());
        yield Optional.of(it.why());
      }
      case PodOutcome.Done(String _, Instant at) -> {
        // The member was seen without data, perhaps just before the pod finished, and RestoreReport
        // needs the pod's result. A member that stays blank has lost the data.
        if (at.plus(RESTARTS_WITHIN).isBefore(clock.instant())) {
          pods.remove(cluster, wanted.name());
        }
        yield Optional.empty();
      }
    };
  }
}
