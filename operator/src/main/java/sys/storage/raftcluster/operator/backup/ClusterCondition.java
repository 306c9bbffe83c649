package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;

/** The conditions of a RaftCluster that the backup controller writes. */
enum ClusterCondition {
  BACKED_UP(RaftClusterStatus.BACKED_UP, ScheduledBackups.NAME),
  VERIFIED(RaftClusterStatus.BACKUP_VERIFIED, "raftcluster-drills"),
  ARCHIVED(RaftClusterStatus.LOG_ARCHIVED, "raftcluster-archive"),
  RESTORED(RaftClusterStatus.RESTORED, "raftcluster-restore");

  final String type;

  /** The field manager, which owns this condition of the cluster and no other. */
  final String manager;

  ClusterCondition(String type, String manager) {
    this.type = type;
    this.manager = manager;
  }

  Optional<Condition> in(RaftCluster cluster) {
    return BackupWrites.find(BackupWrites.conditions(cluster), type);
  }
}
