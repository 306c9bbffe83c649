/** Draws charts as self-contained SVG. */
@NullMarked
package sys.storage.harness.lab.picture;

import org.jspecify.annotations.NullMarked;
