/**
 * The members' certificates: their sources, their validation, and how a running cluster switches
 * from plain text to TLS and back. The results are stored in two Secrets, see {@link
 * sys.storage.raftcluster.operator.tls.TlsSecret}.
 */
@NullMarked
package sys.storage.raftcluster.operator.tls;

import org.jspecify.annotations.NullMarked;
