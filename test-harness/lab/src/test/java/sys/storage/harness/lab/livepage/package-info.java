/** Tests of the page with two clusters. */
@NullMarked
package sys.storage.harness.lab.livepage;

import org.jspecify.annotations.NullMarked;
