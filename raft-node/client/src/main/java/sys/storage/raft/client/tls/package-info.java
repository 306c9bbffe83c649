/** The TLS conventions that the operator, the members and the clients share. */
@NullMarked
package sys.storage.raft.client.tls;

import org.jspecify.annotations.NullMarked;
