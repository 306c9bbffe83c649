package sys.storage.raftcluster.operator.pass.observe;

import sys.storage.raft.client.admin.NodeStatus;

/** Estimates the memory that the data takes, coarsely enough to keep the estimate in the status. */
public final class DataSize {

  private DataSize() {}

  /**
   * Returns at least the leader's size, and at most about 3 % more. The recorded size stays while
   * it is in that range, and while there is no leader, as during hibernation. Returns 0 if the
   * leader's release reports no size.
   */
  public static long mebibytes(Observation seen) {
    long recorded = seen.recorded().dataMiB();
    return seen.leader().asOptional().map(leader -> of(leader, recorded)).orElse(recorded);
  }

  /** Returns the size to record for this status of the leader. */
  public static long of(NodeStatus leader, long recorded) {
    long size = Math.ceilDiv(leader.stateBytes().orElse(0L), 1 << 20);
    boolean close = size <= recorded && recorded <= size + Math.ceilDiv(size, 32);
    return close ? recorded : size + size / 64;
  }
}
