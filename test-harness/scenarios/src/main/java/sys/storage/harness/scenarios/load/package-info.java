/** Clients that write and read continuously, and record the responses. */
@NullMarked
package sys.storage.harness.scenarios.load;

import org.jspecify.annotations.NullMarked;
