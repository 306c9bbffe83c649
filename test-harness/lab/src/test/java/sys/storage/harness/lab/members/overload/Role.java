package sys.storage.harness.lab.members.overload;

/** What a member is to the cluster. No election may change it. */
enum Role {
  LEADER(0),
  FOLLOWER(1),
  OTHER_FOLLOWER(2),
  REPLICA(3);

  private final int node;

  Role(int node) {
    this.node = node;
  }

  /** Its position among the nodes. */
  int node() {
    return node;
  }
}
