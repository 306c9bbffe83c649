/** Draws charts as self-contained SVG. */
@NullMarked
package sys.storage.harness.testbed.picture;

import org.jspecify.annotations.NullMarked;
