/** Checks that everything a release has offered still exists. */
@NullMarked
package sys.storage.harness.lab.repository.compatibility;

import org.jspecify.annotations.NullMarked;
