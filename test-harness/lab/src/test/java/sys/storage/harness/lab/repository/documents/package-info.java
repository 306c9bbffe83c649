/** What the documents say is true. */
@NullMarked
package sys.storage.harness.lab.repository.documents;

import org.jspecify.annotations.NullMarked;
