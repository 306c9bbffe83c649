/** Machines and the network between them, in one timeline. */
@NullMarked
package sys.storage.harness.simulation.world.cluster;

import org.jspecify.annotations.NullMarked;
