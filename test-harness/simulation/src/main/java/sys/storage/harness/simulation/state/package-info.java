/** Runs the product's real state machine on members with different settings. */
@NullMarked
package sys.storage.harness.simulation.state;

import org.jspecify.annotations.NullMarked;
