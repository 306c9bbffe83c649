/** Records the events of a simulated run in the form from which a diagram is drawn. */
@NullMarked
package sys.storage.harness.simulation.display.story;

import org.jspecify.annotations.NullMarked;
