/** Runs the real operator's passes against a simulated API server, pods and claims. */
@NullMarked
package sys.storage.harness.simulation.world.operator;

import org.jspecify.annotations.NullMarked;
