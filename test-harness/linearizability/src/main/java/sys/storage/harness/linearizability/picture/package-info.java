/** Renders a history and its violation, as a self-contained HTML page or as an SVG image. */
@NullMarked
package sys.storage.harness.linearizability.picture;

import org.jspecify.annotations.NullMarked;
