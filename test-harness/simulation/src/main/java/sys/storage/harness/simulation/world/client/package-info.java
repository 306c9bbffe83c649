/** Clients with sessions and retries. */
@NullMarked
package sys.storage.harness.simulation.world.client;

import org.jspecify.annotations.NullMarked;
