@NullMarked
package sys.storage.harness.simulation.runs.watch;

import org.jspecify.annotations.NullMarked;
