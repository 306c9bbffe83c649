package sys.storage.raftcluster.operator.act;

import java.util.function.LongSupplier;

/** The number by which members refuse a stale operator. */
@FunctionalInterface
public interface OperatorEpoch extends LongSupplier {

  /**
   * Raises the epoch above the one that the members know, if this operator is allowed to act. This
   * is needed because a recreated or different Lease starts counting again.
   *
   * @return whether the next call will carry a higher epoch
   */
  default boolean raiseAbove(long known) {
    return false;
  }
}
