/** The server-side tables that kubectl get prints. */
@NullMarked
package sys.storage.harness.kubernetes.server.table;

import org.jspecify.annotations.NullMarked;
