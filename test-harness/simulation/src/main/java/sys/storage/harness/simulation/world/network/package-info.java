/** The simulated network: delay, loss, duplication, and links cut or clogged in one direction. */
@NullMarked
package sys.storage.harness.simulation.world.network;

import org.jspecify.annotations.NullMarked;
