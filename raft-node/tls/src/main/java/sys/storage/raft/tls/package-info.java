/**
 * A member's TLS configuration: the certificate that it presents and the certificates that it
 * requires. The configuration comes from files that may change while the member runs.
 */
@NullMarked
package sys.storage.raft.tls;

import org.jspecify.annotations.NullMarked;
