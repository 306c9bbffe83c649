package sys.storage.raft.client.settings;

import java.util.Arrays;

/**
 * The feature level from which each behaviour is in effect. A cluster raises its level once all
 * members support the new level; see docs/operate/upgrade.md.
 *
 * <p>Logs and snapshots store these numbers, so a released number never changes. To add a level,
 * add a constant with the next number, and name its release in docs/operate/upgrade.md. If entries
 * are executed differently from then on, name the old way in the engine's {@code Formerly}.
 *
 * <p>The releases 0.2.0 to 0.7.0 have the levels 10 to 15, in that order. Earlier builds have no
 * release number: commit 28b8301 has level 1, 9b0511d4 has level 4, and 8df3dd63 has level 8.
 */
public enum FeatureLevel {
  /** Leases, and the commands of the etcd API. */
  ETCD_API(3),
  /** Users and roles. */
  USERS(4),
  /** The log sets the history limits, and all members accept the same size of values. */
  REPLICATED_SETTINGS(5),
  /** A cluster can be a standby or have one. */
  STANDBY_CLUSTERS(7),
  /** The cluster has a secret that backups do not contain. */
  CLUSTER_SECRET(10),
  /** Members retain history beyond the replicated limits, and a client may compact it. */
  RETAINED_HISTORY(11),
  /** A standby's primary can be an etcd. */
  ETCD_PRIMARY(12),
  /** A copy of etcd records what its leaders have found out, and what a person has confirmed. */
  ETCD_FINDINGS(13),
  /** Leases and client sessions have holders, who share their limits fairly. */
  HOLDERS(14),

  /** The log records for how long a lease has not been renewed since a change of leader. */
  SILENT_LEASES(15),
  /** A leader lists only as many keys of a lease as the asking member has room for. */
  SMALL_LEASE_ANSWERS(15),

  /** A copy of etcd can record that a person accepts the loss of v2 keys. */
  V2_KEYS_ACCEPTED(15);

  /**
   * The level of the oldest release that this one works with. A member refuses peers that lack it,
   * and a leader raises its cluster to it before it takes a command. Lower levels occur only in
   * stored data.
   */
  public static final int LOWEST = 14;

  /** The release that has introduced {@link #LOWEST}. */
  public static final String OLDEST_RELEASE = "0.6.0";

  /** The highest level that this release supports. */
  public static final int HIGHEST =
      Arrays.stream(values()).mapToInt(FeatureLevel::number).max().orElseThrow();

  private final int number;

  FeatureLevel(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  /** Returns whether a cluster of the given level has this behaviour. */
  public boolean isActiveAt(int level) {
    return level >= number;
  }
}
