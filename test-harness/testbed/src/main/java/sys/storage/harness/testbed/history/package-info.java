/** Records the clients' requests and responses, in the types and the format of the checker. */
@NullMarked
package sys.storage.harness.testbed.history;

import org.jspecify.annotations.NullMarked;
