/**
 * The Kubernetes objects that make up a cluster, as pure functions of the resource: names, labels,
 * services, disruption budget, StatefulSet. Every default of the API server is set explicitly, so
 * that desired objects can be compared with existing ones.
 */
@NullMarked
package sys.storage.raftcluster.operator.workload;

import org.jspecify.annotations.NullMarked;
