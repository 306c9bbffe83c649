/**
 * Accesses one RaftCluster from outside: its resource and pods through the Kubernetes API, and its
 * members through their own APIs. This package only reads state and sends requests, and makes no
 * decisions.
 */
@NullMarked
package sys.storage.harness.testbed.cluster;

import org.jspecify.annotations.NullMarked;
