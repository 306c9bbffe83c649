package sys.storage.raftcluster.operator.pass.report;

import java.time.Instant;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;

/** Receives the metrics of each cluster that dashboards and alerts use. */
public interface ClusterGauges {

  /** The metrics of a RaftCluster. Times are in seconds since 1970. */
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
        "raftcluster_backup_verified", "1 if the latest drill restored a backup, 0 if it did not"),
    LOG_ARCHIVED(
        "raftcluster_log_archived", "1 if the archive of the log is current, 0 if it is not"),
    LOST_VOLUMES(
        "raftcluster_lost_volumes",
        "Number of members whose volume was deleted, or was local to a deleted Kubernetes node"),
    MAJORITY_ON_ONE_NODE(
        "raftcluster_majority_on_one_node",
        "1 if the loss of one Kubernetes node would end the quorum because voters share it, else 0"),
    MAJORITY_IN_ONE_ZONE(
        "raftcluster_majority_in_one_zone",
        "1 if the voters survive the loss of a Kubernetes node but not of a zone, else 0");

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

  /** Removes a metric that has no value any more, so that it raises no alert. */
  void remove(String namespace, String cluster, Figure figure);

  default void remove(RaftCluster cluster, Figure figure) {
    remove(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName(), figure);
  }

  /** Sets a metric whose value is 1 or 0. */
  default void set(RaftCluster cluster, Figure figure, boolean holds) {
    set(
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName(),
        figure,
        holds ? 1 : 0);
  }

  /** Sets a metric whose value is a time, or removes it. */
  default void set(RaftCluster cluster, Figure figure, Optional<Instant> time) {
    time.ifPresentOrElse(it -> set(cluster, figure, it), () -> remove(cluster, figure));
  }

  /** Sets a metric whose value is a time. */
  default void set(RaftCluster cluster, Figure figure, Instant time) {
    set(
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName(),
        figure,
        time.getEpochSecond());
  }
}
