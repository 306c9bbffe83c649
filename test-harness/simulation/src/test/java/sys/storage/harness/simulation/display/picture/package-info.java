@NullMarked
package sys.storage.harness.simulation.display.picture;

import org.jspecify.annotations.NullMarked;
