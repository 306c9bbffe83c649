/** Fault injection: the options drawn for a run, and the steps that carry out its faults. */
@NullMarked
package sys.storage.harness.simulation.fault;

import org.jspecify.annotations.NullMarked;
