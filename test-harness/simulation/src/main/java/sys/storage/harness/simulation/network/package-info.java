/** The simulated network: delay, loss, duplication, and links cut or clogged in one direction. */
@NullMarked
package sys.storage.harness.simulation.network;

import org.jspecify.annotations.NullMarked;
