@NullMarked
package sys.storage.raft.server.clients.login;

import org.jspecify.annotations.NullMarked;
