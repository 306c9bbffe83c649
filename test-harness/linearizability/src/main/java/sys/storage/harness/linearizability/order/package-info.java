/**
 * Verifies that an order of operations is a linearization, and contains the shortcuts that decide a
 * partition without a search.
 */
@NullMarked
package sys.storage.harness.linearizability.order;

import org.jspecify.annotations.NullMarked;
