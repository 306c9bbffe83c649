/**
 * The admin API on port 9090. Its routes call the operations of {@code admin} and {@code export}.
 */
@NullMarked
package sys.storage.raft.server.admin.adminapi;

import org.jspecify.annotations.NullMarked;
