/** Draws charts as self-contained SVG. */
@NullMarked
package sys.storage.harness.scenarios.picture;

import org.jspecify.annotations.NullMarked;
