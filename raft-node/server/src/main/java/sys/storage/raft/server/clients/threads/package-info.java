/** Lets the short tasks of several requests share a thread. */
@NullMarked
package sys.storage.raft.server.clients.threads;

import org.jspecify.annotations.NullMarked;
