/** All randomness of a run: one stream per purpose, derived from one seed. */
@NullMarked
package sys.storage.harness.simulation.world.choice;

import org.jspecify.annotations.NullMarked;
