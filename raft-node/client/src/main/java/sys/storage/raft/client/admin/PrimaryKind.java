package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The kind of store that a standby follows. */
public enum PrimaryKind {
  /** Another cluster of this store. */
  @JsonProperty("raftcluster")
  RAFTCLUSTER,

  /** An etcd cluster of release 3.4 or later. */
  @JsonProperty("etcd")
  ETCD
}
