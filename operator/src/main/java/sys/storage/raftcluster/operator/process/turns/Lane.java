package sys.storage.raftcluster.operator.process.turns;

import java.util.Locale;

/** A kind of work. Urgent work has turns of its own, and the other kinds share the rest evenly. */
public enum Lane {
  /** A change of a cluster, or an outage. */
  URGENT,
  /** The checks of clusters in which nothing moves. */
  CHECKS,
  /** The creation and deletion of clusters, and the first pass after the operator's start. */
  LIFECYCLE,
  USERS,
  BACKUPS;

  /** Returns the value of the label in metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
