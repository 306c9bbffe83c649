@NullMarked
package sys.storage.raft.server.http.api;

import org.jspecify.annotations.NullMarked;
