/** Client code for a member's APIs. This package holds the result and error types they share. */
@NullMarked
package sys.storage.raft.client;

import org.jspecify.annotations.NullMarked;
