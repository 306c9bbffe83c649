/**
 * How a write changes a document: patches of all kinds, and server-side apply with its field
 * ownership (managedFields).
 */
@NullMarked
package sys.storage.harness.kubernetes.api.apply;

import org.jspecify.annotations.NullMarked;
