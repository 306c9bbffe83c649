package sys.storage.raft.engine.state.standby.lineage;

import sys.storage.raft.client.admin.StandbyStatus;

/** The role of a whole cluster. The order of the constants is part of the snapshot format. */
public enum ClusterRole {
  PRIMARY(StandbyStatus.PRIMARY),
  STANDBY(StandbyStatus.STANDBY),
  PROMOTING(StandbyStatus.PROMOTING),
  FENCED(StandbyStatus.FENCED);

  private final String wireName;

  ClusterRole(String wireName) {
    this.wireName = wireName;
  }

  public String wireName() {
    return wireName;
  }

  /** Whether a cluster in this role copies the log of a primary. */
  public boolean copies() {
    return this == STANDBY || this == PROMOTING;
  }
}
