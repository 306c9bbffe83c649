/**
 * Computes the responses for watches of the etcd API. The package has no threads, clocks or
 * connections, so that the simulator can run the same code.
 */
@NullMarked
package sys.storage.raft.engine.store.watch;

import org.jspecify.annotations.NullMarked;
