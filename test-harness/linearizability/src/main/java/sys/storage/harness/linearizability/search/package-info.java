/**
 * Searches for an order of one partition's operations that satisfies both the model and real time.
 * This package depends on histories and models, but not on partitioning, reports or files.
 */
@NullMarked
package sys.storage.harness.linearizability.search;

import org.jspecify.annotations.NullMarked;
