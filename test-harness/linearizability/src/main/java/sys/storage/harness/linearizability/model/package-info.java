/** The interface that specifies a data type's sequential behavior, and the built-in models. */
@NullMarked
package sys.storage.harness.linearizability.model;

import org.jspecify.annotations.NullMarked;
