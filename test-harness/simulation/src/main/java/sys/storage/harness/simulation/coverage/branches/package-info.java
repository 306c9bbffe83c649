/** Measures the simulation's branch coverage of the Raft core with JaCoCo. */
@NullMarked
package sys.storage.harness.simulation.coverage.branches;

import org.jspecify.annotations.NullMarked;
