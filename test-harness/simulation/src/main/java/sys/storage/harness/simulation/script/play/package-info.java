/** Runs scenarios: the simulated world that their steps act on, and its observers. */
@NullMarked
package sys.storage.harness.simulation.script.play;

import org.jspecify.annotations.NullMarked;
