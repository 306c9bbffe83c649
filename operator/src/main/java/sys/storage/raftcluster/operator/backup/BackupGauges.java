package sys.storage.raftcluster.operator.backup;

import java.time.Instant;
import sys.storage.raftcluster.api.RaftCluster;

/** Receives the backup metrics that dashboards and alerts use. */
public interface BackupGauges {

  /** The backup metrics of a RaftCluster. Times are in seconds since 1970. */
  enum Figure {
    NEWEST_BACKUP(
        "raftcluster_newest_backup_timestamp_seconds",
        "Completion time of the newest successful backup, in seconds since the Unix epoch"),
    BACKUP_DUE(
        "raftcluster_backup_due_timestamp_seconds",
        "Due time of the first scheduled backup after the newest successful one, in seconds since"
            + " the Unix epoch"),
    NEWEST_DRILL(
        "raftcluster_newest_drill_timestamp_seconds",
        "End time of the latest drill, in seconds since the Unix epoch"),
    DRILL_DUE(
        "raftcluster_drill_due_timestamp_seconds",
        "Due time of the next drill, in seconds since the Unix epoch"),
    VERIFIED(
        "raftcluster_backup_verified", "1 if the latest drill restored a backup, 0 if it did not");

    private final String metric;
    private final String description;

    Figure(String metric, String description) {
      this.metric = metric;
      this.description = description;
    }

    public String metric() {
      return metric;
    }

    public String description() {
      return description;
    }
  }

  void set(String namespace, String cluster, Figure figure, long value);

  /** Sets a metric whose value is a time. */
  default void set(RaftCluster cluster, Figure figure, Instant time) {
    set(
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName(),
        figure,
        time.getEpochSecond());
  }
}
