/** What the documents say is true. */
@NullMarked
package sys.storage.harness.lab.documents;

import org.jspecify.annotations.NullMarked;
