/**
 * Mutation tests of the protocol. Each mutant makes one change to the product's bytecode at load
 * time, so the product's source contains no trace of it. The simulator must detect every mutant.
 */
@NullMarked
package sys.storage.harness.simulation.mutant;

import org.jspecify.annotations.NullMarked;
