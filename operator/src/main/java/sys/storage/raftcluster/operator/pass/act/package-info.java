/**
 * Carries out one action: one write to Kubernetes or one admin call. All external effects go
 * through {@code KubernetesWrites} and {@code AdminClients}. Tests intercept these two interfaces
 * to kill the operator before or after any step.
 */
@NullMarked
package sys.storage.raftcluster.operator.pass.act;

import org.jspecify.annotations.NullMarked;
