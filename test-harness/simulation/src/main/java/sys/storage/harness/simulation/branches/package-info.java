/** Measures the simulation's branch coverage of the Raft core with JaCoCo. */
@NullMarked
package sys.storage.harness.simulation.branches;

import org.jspecify.annotations.NullMarked;
