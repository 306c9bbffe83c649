/**
 * Checks watches of the etcd API against etcd's guarantees. Members apply one log, each at its own
 * pace, while clients watch on any of them.
 */
@NullMarked
package sys.storage.harness.simulation.watch;

import org.jspecify.annotations.NullMarked;
