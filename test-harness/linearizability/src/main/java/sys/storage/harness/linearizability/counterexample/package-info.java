/** Shrinks a non-linearizable partition to a few operations, and explains the violation. */
@NullMarked
package sys.storage.harness.linearizability.counterexample;

import org.jspecify.annotations.NullMarked;
