@NullMarked
package sys.storage.raft.server.admin.fault;

import org.jspecify.annotations.NullMarked;
