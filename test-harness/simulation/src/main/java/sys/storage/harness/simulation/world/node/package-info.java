/**
 * Simulated members: the real core, log, recovery and snapshot store on a virtual clock. The
 * server's threads are replaced by events that run in the same order.
 */
@NullMarked
package sys.storage.harness.simulation.world.node;

import org.jspecify.annotations.NullMarked;
