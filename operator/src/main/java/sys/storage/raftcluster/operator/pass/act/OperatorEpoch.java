package sys.storage.raftcluster.operator.pass.act;

import java.util.function.LongSupplier;

/**
 * A fencing token that the operator sends with each admin call that changes something. Members
 * refuse a call whose epoch is lower than one they have seen, so that a superseded operator
 * instance can no longer act.
 *
 * <p>Two races remain. A member learns an epoch only when the new operator first calls it, so the
 * previous one can still start a joint change; the new one completes it, and reverses it if it is
 * not wanted. And the API server checks only the UID of a deletion, so an operator that was frozen
 * may still delete a voter's pod. That pod is recreated, and no acknowledged write is lost.
 */
@FunctionalInterface
public interface OperatorEpoch extends LongSupplier {

  /**
   * Raises the epoch above the one that the members know, if this operator is allowed to act. This
   * is needed because the epoch comes from the operator's leader-election Lease, and a recreated or
   * different Lease starts counting from the beginning.
   *
   * @return whether the next call will carry a higher epoch
   */
  default boolean raiseAbove(long known) {
    return false;
  }
}
