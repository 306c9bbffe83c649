package sys.storage.harness.linearizability.verdict;

import java.util.List;
import sys.storage.harness.linearizability.history.Operation;

/**
 * A non-linearizable part of a history, which proves that the whole history is not linearizable.
 *
 * @param operations the operations, sorted by call time
 * @param minimal whether no further operation can be dropped; false if minimizing was disabled or
 *     reached a limit
 * @param of the number of operations in the partition that the counterexample was taken from
 */
public record Counterexample<I, O>(List<Operation<I, O>> operations, boolean minimal, int of) {}
