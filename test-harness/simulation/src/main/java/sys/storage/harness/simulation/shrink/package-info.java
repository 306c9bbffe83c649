/**
 * Shrinks failing runs to fewer steps, clients, members and non-default options, as long as the
 * same failure occurs.
 */
@NullMarked
package sys.storage.harness.simulation.shrink;

import org.jspecify.annotations.NullMarked;
