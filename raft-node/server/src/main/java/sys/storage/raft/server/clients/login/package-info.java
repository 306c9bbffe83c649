/** Checks and hashes passwords for all ports, and shares the CPU time for that among clients. */
@NullMarked
package sys.storage.raft.server.clients.login;

import org.jspecify.annotations.NullMarked;
