/** Clients that write and read continuously, and record the responses. */
@NullMarked
package sys.storage.harness.testbed.load;

import org.jspecify.annotations.NullMarked;
