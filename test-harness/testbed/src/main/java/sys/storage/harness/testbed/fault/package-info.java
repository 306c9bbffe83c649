/**
 * Injects, verifies, records and removes faults in a live cluster. The members carry the faults
 * out, in their own {@code fault} package.
 */
@NullMarked
package sys.storage.harness.testbed.fault;

import org.jspecify.annotations.NullMarked;
