/** Runs the model checker on the TLA+ specification, and compares the code with it. */
@NullMarked
package sys.storage.harness.spec;

import org.jspecify.annotations.NullMarked;
