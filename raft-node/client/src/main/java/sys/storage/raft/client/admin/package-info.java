/**
 * The admin API on port 9090, which the operator calls on each member. This package contains the
 * request and response records, and the HTTP client.
 */
@NullMarked
package sys.storage.raft.client.admin;

import org.jspecify.annotations.NullMarked;
