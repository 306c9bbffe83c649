/** Reports what fills the store and who uses it. */
@NullMarked
package sys.storage.raft.server.admin.usage;

import org.jspecify.annotations.NullMarked;
