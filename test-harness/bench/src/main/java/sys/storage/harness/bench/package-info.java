/**
 * The benchmarks: load generation, measurements and result files. They measure a cluster in steady
 * state, and during failover, scaling and snapshots.
 */
@NullMarked
package sys.storage.harness.bench;

import org.jspecify.annotations.NullMarked;
