/**
 * Reproduces the bugs of the unsafe modes. Each mode has a schedule, which also runs in safe mode
 * as a control. A schedule verifies each of its preconditions. If one does not hold, the run is
 * reported as not reproduced.
 */
@NullMarked
package sys.storage.harness.lab.reproduction;

import org.jspecify.annotations.NullMarked;
