/**
 * The robustness test: etcd's own traffic runs against members under faults, and etcd's own model
 * validates the result. Both are in the Go program in {@code test-harness/clients/robustness}. This
 * package runs the clusters, and gives that program their addresses and their committed logs.
 */
@NullMarked
package sys.storage.harness.lab.robustness;

import org.jspecify.annotations.NullMarked;
