package sys.storage.harness.scenarios.overload;

/** What a member is to the cluster. In the order of the nodes: no election may change it. */
enum Role {
  LEADER,
  FOLLOWER,
  OTHER_FOLLOWER,
  REPLICA
}
