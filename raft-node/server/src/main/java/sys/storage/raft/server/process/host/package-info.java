/** What a member needs from the operating system, a container or a service manager. */
@NullMarked
package sys.storage.raft.server.process.host;

import org.jspecify.annotations.NullMarked;
