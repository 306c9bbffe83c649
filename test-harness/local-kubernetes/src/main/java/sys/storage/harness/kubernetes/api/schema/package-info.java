/**
 * Structural schemas: defaults, pruning, unknown fields, list topology, and their CEL rules ({@code
 * x-kubernetes-validations}), which are compiled once and evaluated at each write.
 */
@NullMarked
package sys.storage.harness.kubernetes.api.schema;

import org.jspecify.annotations.NullMarked;
