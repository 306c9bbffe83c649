/** The invariants checked after every event, one small class each, and the history they use. */
@NullMarked
package sys.storage.harness.simulation.invariant;

import org.jspecify.annotations.NullMarked;
