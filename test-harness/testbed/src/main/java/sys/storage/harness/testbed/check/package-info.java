/**
 * Checks a run, with pure functions from operations and final states to a verdict. The
 * linearizability checker decides whether a history is linearizable. The other checks compare the
 * responses that clients received with the members' state.
 */
@NullMarked
package sys.storage.harness.testbed.check;

import org.jspecify.annotations.NullMarked;
