/**
 * Starts, finds and stops the laboratory's background processes: the embedded control plane and the
 * operator. This package does not know which experiments run on them.
 */
@NullMarked
package sys.storage.harness.testbed.laboratory;

import org.jspecify.annotations.NullMarked;
