/** The clients for the Kubernetes API and for the admin API of members. */
@NullMarked
package sys.storage.raftcluster.operator.process.clients;

import org.jspecify.annotations.NullMarked;
