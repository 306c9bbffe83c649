/**
 * Draws space-time diagrams (Lamport 1978) of members, messages and clients as one SVG file. The
 * input is plain records, so this package does not depend on the simulator.
 */
@NullMarked
package sys.storage.harness.simulation.display.picture;

import org.jspecify.annotations.NullMarked;
