/** Virtual time: one deterministically ordered event queue, and a hash of all events. */
@NullMarked
package sys.storage.harness.simulation.world.timeline;

import org.jspecify.annotations.NullMarked;
