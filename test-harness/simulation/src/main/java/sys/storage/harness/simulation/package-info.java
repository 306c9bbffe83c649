/**
 * Deterministic simulation of whole clusters and their operator, in one thread and in virtual time.
 * All randomness comes from one seed. Invariants are checked after every event.
 */
@NullMarked
package sys.storage.harness.simulation;

import org.jspecify.annotations.NullMarked;
