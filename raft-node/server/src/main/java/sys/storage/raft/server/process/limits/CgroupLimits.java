package sys.storage.raft.server.process.limits;

import java.util.OptionalLong;

/**
 * The lowest limits of a cgroup, its parents and the machine. A value is empty if there is no
 * limit.
 *
 * @param memory in MiB
 * @param memoryIsShared whether only a parent or the machine limits the memory. Other processes
 *     then need a part of it: Kubernetes, for example, limits all pods of a machine together
 * @param tasks the number of threads and processes
 * @param processors the CPU quota, rounded up
 */
record CgroupLimits(
    OptionalLong memory, boolean memoryIsShared, OptionalLong tasks, OptionalLong processors) {

  static final CgroupLimits NONE =
      new CgroupLimits(OptionalLong.empty(), false, OptionalLong.empty(), OptionalLong.empty());
}
