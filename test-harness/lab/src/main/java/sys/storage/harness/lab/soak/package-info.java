/**
 * The soak test: minutes of mixed load on a live cluster in safe mode, with random faults of all
 * kinds and continuous scaling. The linearizability checker then checks the clients' history.
 */
@NullMarked
package sys.storage.harness.lab.soak;

import org.jspecify.annotations.NullMarked;
