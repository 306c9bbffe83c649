/** How fast the checker decides; `make suite NAME=bench-checker` runs it. */
@NullMarked
package sys.storage.harness.linearizability.benchmark;

import org.jspecify.annotations.NullMarked;
